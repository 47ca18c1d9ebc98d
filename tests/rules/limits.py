#!/usr/bin/env python3
"""Checks that the table in resources/guide/limits.md states the values of the constants in the source."""

import math
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]

# The start of a row's cell "What", a file below engine/, and the constants in it that the row states.
CONSTANTS = """
AZs and brokers | api/rows/layout.h | max_local_azs max_local_brokers
Partitions | kafka/metadata/image.h | max_partitions
Partitions | kafka/metadata/controller/controller.h | max_partitions_per_request
A topic's name | kafka/metadata/topic_names.h | max_topic_name
Connect workers | api/rows/feature_settings.h | max_service_processes
Free disk space | kafka/broker/log/disk_watch.cpp | min_free_bytes
Free disk space | session/local/lifecycle.cpp | needed_bytes
The file, and | serde/document/document_tree.h | max_document_bytes
Values in JSON | serde/document/document_tree.cpp | max_document_values
Values in YAML | serde/document/document_tree.h | max_mebibytes max_indicators
Nesting | serde/document/document_tree.h | max_depth
SQL files | features/sql/sql_section.cpp | max_total_bytes
A seed | session/admin/resources/seed_file.cpp | max_seed_bytes max_records
Record templates | serde/templates/template_section.cpp | max_templates max_bytes
A Describe | kafka/broker/handlers/sliced_reply.cpp | max_response_memory
Partitions of | kafka/broker/handlers/share_group_offsets.cpp | max_described_share_partitions
A decompressed batch | kafka/records/codec.h | default_decompressed_limit
Batches that | kafka/broker/handlers/produce.cpp | max_recompressed_request_bytes
Headers of a record | kafka/records/reader.h | max_record_headers
Metadata changes | kafka/node/metadata_log.h | max_records_per_user_operation max_metadata_batch_bytes
A JSON record | serde/json_tree.h | max_nodes max_depth
A Protobuf record | serde/protobuf/wire_format.h | max_record_fields max_message_depth
Nesting of Avro | serde/avro/operations.h | max_json_depth
Nesting of MessagePack | serde/byte_reader.h | max_value_depth
Decoded text | serde/decoder.h | max_text_bytes
Decoded text | serde/decoder.cpp | min_limit max_expansion
A payload that | serde/schema/framing.h | max_inflated_bytes
An answer of | platform/decoder_command.cpp | max_answer_bytes
Waiting for the saved | platform/decoder_command.h | longest_wait refill
A filter | serde/filter_parser.cpp | max_filter_nesting max_filter_nodes max_filter_regexes
Keys, when | kafka/client/scan/scan.h | max_key_bytes
Looking back | kafka/client/scan/scan_range.cpp | max_look_back_bytes
Fields of a topic | profile/profile.h | max_fields max_path_bytes max_field_bytes
A summary, | profile/profile.h | max_groups max_summary_bytes
Rows of a summary | ../ui/topics/records/fields/summary_view.h | maxRows
A page in | ../ui/topics/records/records_view_state.h | maxPageSize
A line of a file | serde/record_file.h | max_line_bytes
A CSV row | serde/files/csv_table.h | max_row_bytes max_columns
A pipe | ../app/ctl/records/checked_input.cpp | max_spooled_bytes max_input_in_memory
`topic send-back` | ../app/ctl/commands/send_back.cpp | scan.limit
Repeated sending | ../ui/topics/produce/draft.h | maxCount maxRate
The history | ../ui/topics/produce/produce_history.h | maxEntries maxBytes
Number | services/load_generators/load_generators.cpp | max_generators
Number | api/commands/load_generator_commands.h | max_count
Record size | api/commands/load_generator_commands.h | max_size
A schema | serde/schema/schema.h | max_schema_bytes
Its references | serde/schema/schema.h | max_dependencies max_dependency_bytes
A subject's | features/schemas/server/call.cpp | max_subject_bytes
An Avro schema | serde/avro/avro_parser.cpp | max_json_values max_name_bytes
An Avro schema | serde/avro/avro_linker.cpp | max_type_depth
A Protobuf schema | serde/protobuf/proto_file.cpp | max_declarations max_nested_messages max_name_bytes
A Protobuf schema | serde/protobuf/compiler.cpp | max_import_depth
A JSON Schema | serde/json_schema/loader.cpp | max_subschemas max_nesting
Inference | serde/inference/shape.cpp | max_fields max_shape_depth
A list from | features/schemas/client/registry_client.h | max_result_items max_result_bytes
A decompressed batch of | services/copy/batches.cpp | max_decompressed_bytes
An encoded field | services/copy/masking/value_search.cpp | max_searched_stream_bytes max_encoding_depth
Keys of | services/copy/verify.cpp | max_keys
A plan file | planner/plan_file.h | max_plan_file_mib
A plan file | planner/plan_file.cpp | max_plan_values
Brokers | kafka/client/cluster_client.cpp | max_brokers
Brokers | session/external/model/node_table.h | max_nodes
Bootstrap servers | session/contexts/client_settings.cpp | max_bootstrap_servers
An injected delay | ../app/ctl/commands/faults/fault.cpp | max_injected_delay_ms
Charts | metrics/documents.h | max_charts
Points | api/commands/metric_commands.h | max_steps
Metric series | services/monitoring/series_store.h | series bytes
Nodes | ../ui/applications/data_flow/flow_panel.cpp | max_flow_nodes
A plugin's archive | features/connect/plugins/plugin_archive.cpp | max_jars
The log of | features/connect/workers/worker_log.h | max_group_bytes
Mappings | aws/gateway/pipelines/lambda.cpp | max_mappings
Streams | aws/gateway/pipelines/firehose.cpp | max_streams
A function's event | features/pipelines/function.h | max_payload_bytes
A record of a stream | features/pipelines/firehose/delivery_buffer.h | max_record_bytes
A file for | aws/msk/import.cpp | max_template_bytes
An IAM policy | kafka/iam/policy.cpp | max_bytes
Instances | features/scenarios/api/application.h | max_instances
A script | ../app/ctl/features/sql/statement_runner.cpp | max_script_mib
Result rows | ../ui/pipelines/sql/sql_result_model.h | max_rows max_bytes
"""


def value_of(name, source):
    """Evaluates an initializer such as `100'000` or `std::size_t{64} << 20U`."""
    initializer = re.search(rf'\b{name} = ([^,;]+)', source)[1]
    number, *shifts = (int(it.replace("'", '')) for it in re.findall(r"\b\d[\d']*", initializer))
    return number * math.prod(1 << shift for shift in shifts)


def spellings(value):
    units = {'KiB': 1 << 10, 'MiB': 1 << 20, 'GiB': 1 << 30}
    return [f'{value:,}', *(f'{value // size} {unit}' for unit, size in units.items() if value % size == 0)]


class Limits(unittest.TestCase):
    def test_the_guide_states_each_constant(self):
        page = (ROOT / 'resources/guide/limits.md').read_text()
        rows = re.findall(r'(?m)^\| [^|]+ \| ([^|]+) \| ([^|]+) \|', page)

        for line in CONSTANTS.strip().splitlines():
            start, file, names = line.split(' | ')
            stated = next(limit for what, limit in rows if what.startswith(start))
            for name in names.split():
                with self.subTest(f'{name} in {file}'):
                    value = value_of(name, (ROOT / 'engine' / file).read_text())
                    self.assertRegex(stated, rf'(?<![\d,])({"|".join(spellings(value))})(?!,?\d)')


if __name__ == '__main__':
    unittest.main()
