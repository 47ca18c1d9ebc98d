"""Refuses a function or a layer whose archive is not in S3. MiniStack would store it without code."""

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import Json


def install(service: Module) -> None:
    @replaces(service, '_create_function', '_update_code', '_publish_layer_version')
    def require_archive(original: Original, *arguments: Json) -> Response:
        request = arguments[-1]
        code = request.get('Code') or request.get('Content') or request
        bucket, key = code.get('S3Bucket'), code.get('S3Key')

        if bucket and not service._fetch_code_from_s3(bucket, key, code.get('S3ObjectVersion')):
            message = f'There is no code at s3://{bucket}/{key}. Upload the archive first.'
            return service.error_response_json('InvalidParameterValueException', message, 400)
        return original(*arguments)
