"""CloudWatch through boto3, in the CBOR protocol that current SDKs for Go and Java use: metric math, alarms,
tags and dashboards.
"""

import datetime
import json
import unittest
import unittest.mock

from harness import aws
from harness.aws import expect_error
from harness.raw_client import ctl_output
from harness.server import Folder
from harness.waiting import until

ABOVE = {'ComparisonOperator': 'GreaterThanThreshold', 'EvaluationPeriods': 1}


def metric(name, **more):
    dimensions = {'Cluster Name': 'watched', **{key.replace('_', ' '): value for key, value in more.items()}}
    return {
        'Namespace': 'AWS/Kafka',
        'MetricName': name,
        'Dimensions': [{'Name': key, 'Value': value} for key, value in dimensions.items()],
    }


def cpu_queries(period):
    """The sum of the three is always 100."""
    return [{'Id': 'total', 'Expression': 'user + system + idle'}] + [
        {
            'Id': name.lower(),
            'ReturnData': False,
            'MetricStat': {
                'Metric': metric('Cpu' + name, Broker_ID='1'),
                'Period': period,
                'Stat': 'Average',
            },
        }
        for name in ('User', 'System', 'Idle')
    ]


class CloudWatch(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        aws.serve(cls)
        cls.account.create('watched', Provisioned=aws.provisioned(**aws.PLAIN))
        with unittest.mock.patch('botocore.model.ServiceModel.resolved_protocol', 'smithy-rpc-v2-cbor'):
            cls.watch = cls.account.client('cloudwatch')
        cls.watch.meta.service_model.resolved_protocol = 'smithy-rpc-v2-cbor'  # boto3 prefers JSON.

    def alarm(self, name):
        return self.watch.describe_alarms(AlarmNames=[name])['MetricAlarms'][0]

    def reaches(self, name, state):
        return until(
            lambda: (
                (alarm := self.alarm(name))['StateValue'] == state
                and 'Unchecked' not in alarm['StateReason']
                and alarm
            ),
            f'{name} is {state}',
        )

    def test_custom_metrics_have_the_statistics_of_their_values(self):
        now = datetime.datetime.now(datetime.timezone.utc)
        dimensions = [{'Name': 'Shop', 'Value': 'north'}, {'Name': 'Till', 'Value': '1'}]
        datum = {
            'MetricName': 'Orders',
            'Dimensions': dimensions,
            'Timestamp': now - datetime.timedelta(minutes=1),
        }
        values = (
            {'Value': 1},
            {'Values': [2, 9], 'Counts': [2, 1]},
            {'StatisticValues': {'SampleCount': 2, 'Sum': 10, 'Minimum': 4, 'Maximum': 6}},
        )
        self.watch.put_metric_data(Namespace='Sales', MetricData=[datum | value for value in values])
        for namespace, data in ('AWS/Kafka', [datum | values[0]]), ('Sales', [datum | values[0], datum]):
            self.assertEqual(
                expect_error(self.watch.put_metric_data, Namespace=namespace, MetricData=data)[0], 400
            )

        expected = {'SampleCount': 6, 'Sum': 24, 'Average': 4, 'Minimum': 1, 'Maximum': 9}
        [point] = self.watch.get_metric_statistics(
            Namespace='Sales',
            MetricName='Orders',
            Dimensions=dimensions[::-1],
            Statistics=list(expected),
            StartTime=now - datetime.timedelta(minutes=5),
            EndTime=now,
            Period=60,
        )['Datapoints']
        self.assertEqual({name: point[name] for name in expected}, expected)
        self.assertEqual(
            [found['MetricName'] for found in self.watch.list_metrics(Namespace='Sales')['Metrics']],
            ['Orders'],
        )

    def test_metric_math_adds_the_series_of_a_broker(self):
        now = datetime.datetime.now(datetime.timezone.utc)
        times = {
            'StartTime': now - datetime.timedelta(minutes=5),
            'EndTime': now + datetime.timedelta(minutes=5),
        }

        response = until(
            lambda: (
                (data := self.watch.get_metric_data(MetricDataQueries=cpu_queries(60), **times))[
                    'MetricDataResults'
                ][0]['Values']
                and data
            ),
            'data',
        )
        self.assertEqual(response['ResponseMetadata']['HTTPHeaders']['content-type'], 'application/cbor')
        [result] = response['MetricDataResults']
        self.assertAlmostEqual(result['Values'][0], 100, delta=0.1)
        self.assertLess(abs(result['Timestamps'][0] - now), datetime.timedelta(minutes=3))

        self.assertEqual(
            expect_error(
                self.watch.get_metric_data, MetricDataQueries=[{'Id': 'a', 'Expression': 'b + 1'}], **times
            )[:2],
            (400, 'ValidationError'),
        )

    def test_an_alarm_on_metric_math_follows_its_threshold(self):
        rule = {
            **ABOVE,
            'AlarmName': 'cpu',
            'Metrics': cpu_queries(1),
            'EvaluationPeriods': 3,
            'DatapointsToAlarm': 1,
        }
        self.watch.put_metric_alarm(**rule, Threshold=99)
        self.assertEqual(self.reaches('cpu', 'ALARM')['Metrics'], rule['Metrics'])
        self.watch.put_metric_alarm(**rule, Threshold=101)
        self.reaches('cpu', 'OK')
        self.assertIn(
            'DatapointsToAlarm',
            expect_error(self.watch.put_metric_alarm, **{**rule, 'DatapointsToAlarm': 4}, Threshold=1)[2],
        )

    def test_an_alarm_on_a_metric_without_data_says_why(self):
        states = {'missing': 'INSUFFICIENT_DATA', 'breaching': 'ALARM', 'notBreaching': 'OK'}
        for treatment in states:
            self.watch.put_metric_alarm(
                AlarmName=treatment,
                **metric('HeapMemoryAfterGC', Broker_ID='1'),
                **ABOVE,
                Period=300,
                Statistic='Average',
                Threshold=60,
                TreatMissingData=treatment,
            )
        for treatment, state in states.items():
            self.assertIn('no JVM', self.reaches(treatment, state)['StateReason'])

    def test_an_alarm_leaves_the_clusters_own_alarm_of_that_name_alone(self):
        self.watch.put_metric_alarm(
            AlarmName='disk-used',
            **metric('KafkaDataLogsDiskUsed'),
            **ABOVE,
            Period=60,
            Statistic='Maximum',
            Threshold=85,
        )
        self.watch.delete_alarms(AlarmNames=['disk-used'])
        self.assertIn('disk-used', ctl_output(self.account.data_dir('watched'), 'alarm', 'list'))

    def test_an_alarm_keeps_its_members_and_tags_in_its_region(self):
        members = {
            **ABOVE,
            'AlarmName': 'slow',
            'Namespace': 'Shop',
            'MetricName': 'Latency',
            'Period': 60,
            'ExtendedStatistic': 'p99',
            'Unit': 'Seconds',
            'Threshold': 0.25,
            'InsufficientDataActions': ['arn:aws:sns:us-east-1:000000000000:pager'],
            'ActionsEnabled': False,
        }
        self.watch.put_metric_alarm(**members, Tags=[{'Key': 'a', 'Value': '1'}])
        alarm = self.reaches('slow', 'INSUFFICIENT_DATA')
        self.assertEqual({name: alarm[name] for name in members}, members)
        self.assertIn('p99', alarm['StateReason'])

        self.watch.tag_resource(ResourceARN=alarm['AlarmArn'], Tags=[{'Key': 'b', 'Value': '2'}])
        self.watch.untag_resource(ResourceARN=alarm['AlarmArn'], TagKeys=['a'])
        self.watch.put_metric_alarm(**members)
        self.assertEqual(
            self.watch.list_tags_for_resource(ResourceARN=alarm['AlarmArn'])['Tags'],
            [{'Key': 'b', 'Value': '2'}],
        )

        self.watch.set_alarm_state(AlarmName='slow', StateValue='ALARM', StateReason='A drill.')
        self.assertEqual(
            self.account.client('cloudwatch').describe_alarms(ActionPrefix='arn:aws:sns')['MetricAlarms'][0][
                'StateReason'
            ],
            'A drill.',
        )
        self.assertFalse(
            self.account.client('cloudwatch', region='eu-west-1').describe_alarms()['MetricAlarms']
        )

        self.watch.delete_alarms(AlarmNames=['slow'])
        self.assertEqual(
            expect_error(self.watch.list_tags_for_resource, ResourceARN=alarm['AlarmArn'])[:2],
            (404, 'ResourceNotFoundException'),
        )

    def test_an_action_that_cannot_run_is_refused_or_reported(self):
        alarm = {
            **ABOVE,
            'AlarmName': 'paging',
            'Namespace': 'Shop',
            'MetricName': 'Orders',
            'Period': 60,
            'Statistic': 'Sum',
            'Threshold': 1,
        }
        topic = 'arn:aws:sns:us-east-1:000000000000:pager'
        for action in (
            'arn:aws:automate:us-east-1:ec2:stop',
            'arn:aws:lambda:us-east-1:000000000000:function:f',
            topic + '.fifo',
            topic.replace('east', 'west'),
            topic.replace('0:', '1:'),
        ):
            self.assertIn(
                f'OKActions cannot have {action}.',
                expect_error(self.watch.put_metric_alarm, **alarm, OKActions=[action])[2],
            )
        self.watch.put_metric_alarm(**alarm, AlarmActions=[topic])
        self.watch.set_alarm_state(AlarmName='paging', StateValue='ALARM', StateReason='A drill.')
        self.assertRegex(
            str(self.account.call_raw('GetAccount')['notes']),
            f'Failed to execute action {topic} for ALARM: "paging".*install aws-emulator',
        )
        self.watch.delete_alarms(AlarmNames=['paging'])

    def test_a_dashboard_is_stored(self):
        body = json.dumps({'widgets': []})
        self.watch.put_dashboard(DashboardName='msk', DashboardBody=body)
        self.assertEqual(self.watch.get_dashboard(DashboardName='msk')['DashboardBody'], body)
        self.assertEqual(self.watch.list_dashboards()['DashboardEntries'][0]['Size'], len(body))
        self.assertEqual(
            expect_error(self.watch.put_dashboard, DashboardName='msk', DashboardBody='[]')[1],
            'InvalidParameterInput',
        )
        self.watch.delete_dashboards(DashboardNames=['msk'])
        self.assertEqual(
            expect_error(self.watch.get_dashboard, DashboardName='msk')[:2], (404, 'ResourceNotFound')
        )


class Restart(unittest.TestCase):
    def test_an_alarm_keeps_its_state_and_does_not_run_its_actions_again(self):
        with Folder() as folder:
            with aws.Account(folder) as account:
                watch = account.client('cloudwatch')
                account.create('watched', Provisioned=aws.provisioned(**aws.PLAIN))

                watch.put_metric_alarm(
                    **ABOVE, **metric('CpuIdle'), AlarmName='a', Period=60, Statistic='Average', Threshold=-1
                )
                until(
                    lambda: watch.describe_alarms(StateValue='ALARM')['MetricAlarms'], 'the first datapoint'
                )

                watch.set_alarm_state(
                    AlarmName='a', StateValue='OK', StateReason='Only a change of state is stored.'
                )
                watch.set_alarm_state(AlarmName='a', StateValue='ALARM', StateReason='A drill.')
                changed = watch.describe_alarms()['MetricAlarms'][0]['StateUpdatedTimestamp']

            with aws.Account(folder) as account:
                watch = account.client('cloudwatch')
                alarm = until(
                    lambda: (
                        (it := watch.describe_alarms()['MetricAlarms'][0])['StateReason'] != 'A drill.' and it
                    ),
                    'an evaluation',
                )
                self.assertEqual((alarm['StateValue'], alarm['StateUpdatedTimestamp']), ('ALARM', changed))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
