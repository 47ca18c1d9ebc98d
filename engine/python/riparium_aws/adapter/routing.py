"""Sends each request to the service for which it is signed, and for which the gateway has authorized it.

MiniStack also routes by paths and parameters. It would serve the Data Catalog at a bucket whose name starts
with "iceberg", its own status at the bucket "health", and DocumentDB for some calls to RDS.
"""

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import Json, JsonObject

OWN_PATHS = '/_'  # The gateway forwards none but the responses to stacks.
S3_CONTROL_PATHS = '/v20180820/'


def install(app: Module) -> None:
    @replaces(app, 'detect_service')
    def detect_service(
        original: Original, method: str, path: str, headers: dict[str, str], query: JsonObject
    ) -> str:
        if 'authorization' not in headers:  # The gateway signs every request.
            return original(method, path, headers, query)

        service = original(method, '/', {'authorization': headers['authorization']}, {})
        is_stream = service == 'dynamodb' and headers.get('x-amz-target', '').startswith('DynamoDBStreams')
        return 'dynamodbstreams' if is_stream else service

    @replaces(
        app, '_handle_pre_body_request', '_handle_post_body_shortcuts', '_handle_special_data_plane_request'
    )
    async def handle_by_path(
        original: Original, method: str, path: str, *more: Json, **options: Json
    ) -> Response | None:
        return (
            await original(method, path, *more, **options)
            if path.startswith((OWN_PATHS, S3_CONTROL_PATHS))
            else None
        )
