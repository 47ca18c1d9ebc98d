"""Reports every image of CDK's asset repository as present, so that CDK neither builds nor pushes it.

Whatever would run such an image is a placeholder, and is reported as one.
"""

import re

from riparium_aws.adapter.patching import Module, Original, Response, replaces
from riparium_aws.json_types import JsonObject

REPOSITORY = re.compile(r'cdk-[\w-]+-container-assets-\d{12}-[a-z0-9-]+')


def install(ecr: Module, host: str) -> None:
    @replaces(ecr, '_describe_repositories')
    def describe_repositories(original: Original, data: JsonObject) -> Response:
        names = data.get('repositoryNames')
        if not names or not all(map(REPOSITORY.fullmatch, names)):
            return original(data)
        return ecr.json_response(
            {'repositories': [{'repositoryName': name, 'repositoryUri': f'{host}/{name}'} for name in names]}
        )

    @replaces(ecr, '_describe_images')
    def describe_images(original: Original, data: JsonObject) -> Response:
        name = data.get('repositoryName', '')
        if not REPOSITORY.fullmatch(name):
            return original(data)

        tags = [image['imageTag'] for image in data.get('imageIds', []) if 'imageTag' in image]
        return ecr.json_response(
            {'imageDetails': [{'repositoryName': name, 'imageTags': [tag]} for tag in tags]}
        )
