// The module that CloudFormation adds to inline functions. See "cfn-response module" in its user guide.
exports.SUCCESS = 'SUCCESS';
exports.FAILED = 'FAILED';

exports.send = async (event, context, Status, Data, physicalId, NoEcho = false) => {
    const {StackId, RequestId, LogicalResourceId} = event;
    const body = JSON.stringify({
        StackId, RequestId, LogicalResourceId, Status, Data, NoEcho,
        PhysicalResourceId: physicalId || context.logStreamName,
        Reason: `See the log group ${context.logGroupName}.`,
    });

    await fetch(event.ResponseURL, {method: 'PUT', body}).catch(console.error);
    context.done();
};
