"""AWS::ACMPCA::*. Source: the CloudFormation Template Reference."""

from ...json_types import Json, JsonObject
from ..resource import TOKEN_TAG, Resource, configures, updates
from .cloudformation import Inert


class AuthorityResource(Resource):
    """A resource whose physical ID is the ARN of a certificate authority."""

    service = 'acm-pca'
    replaced_by = ('*',)

    def call_own(self, operation: str, **parameters: Json) -> JsonObject:
        return self.call(operation, CertificateAuthorityArn=self.id, **parameters)

    def is_deleted(self) -> bool:
        return self.call_own('describe_certificate_authority')['CertificateAuthority']['Status'] == 'DELETED'


class CertificateAuthority(AuthorityResource):
    type = 'AWS::ACMPCA::CertificateAuthority'
    tags_property = 'Tags'
    renamed = {'Type': 'CertificateAuthorityType'}
    is_found_by_token = True

    def create(self) -> str:
        configuration = {key: self[key] for key in ('KeyAlgorithm', 'SigningAlgorithm', 'Subject')}
        tags = self.tags | {TOKEN_TAG: self.state.token}
        return self.send(
            'create_certificate_authority', CertificateAuthorityConfiguration=configuration, Tags=tags
        )['CertificateAuthorityArn']

    def find(self) -> str | None:
        arns = self.search('list_certificate_authorities', "CertificateAuthorities[?Status != 'DELETED'].Arn")
        return next(
            (
                arn
                for arn in arns
                if self.state.token in self.search('list_tags', 'Tags[].Value', CertificateAuthorityArn=arn)
            ),
            None,
        )

    def read_attributes(self) -> JsonObject:
        return {
            'Arn': self.id,
            'CertificateSigningRequest': self.call_own('get_certificate_authority_csr')['Csr'],
        }

    @updates('RevocationConfiguration')
    def update_revocation(self, old: Resource) -> None:
        self.call_own(
            'update_certificate_authority', RevocationConfiguration=self.get('RevocationConfiguration', {})
        )

    @updates('Tags')
    def update_tags(self, old: Resource) -> None:
        if removed := {key: value for key, value in old.tags.items() if key not in self.tags}:
            self.call_own('untag_certificate_authority', Tags=removed)
        if self.tags:
            self.call_own('tag_certificate_authority', Tags=self.tags)

    def delete(self) -> None:
        if not self.is_deleted():
            self.call_own('update_certificate_authority', Status='DISABLED')
            self.call_own('delete_certificate_authority')


class Activation(AuthorityResource):
    type = 'AWS::ACMPCA::CertificateAuthorityActivation'

    def create(self) -> str:
        self.import_certificate(self)
        return self['CertificateAuthorityArn']

    def read_attributes(self) -> JsonObject:
        return {
            'CompleteCertificateChain': f'{self["Certificate"].strip()}\n{self.get("CertificateChain", "")}'
        }

    @updates('Certificate', 'CertificateChain')
    def import_certificate(self, old: Resource) -> None:
        self.send('import_certificate_authority_certificate')

    @configures('Status', 'Certificate')
    def set_status(self, old: Resource) -> None:
        self.call_own('update_certificate_authority', Status=self.get('Status', 'ACTIVE'))

    def delete(self) -> None:
        if not self.is_deleted():
            self.call_own('update_certificate_authority', Status='DISABLED')


class Certificate(Resource):
    type = 'AWS::ACMPCA::Certificate'
    service = 'acm-pca'
    replaced_by = ('*',)
    renamed = {'CertificateSigningRequest': 'Csr'}
    has_unique_id = True

    def create(self) -> str:
        return self.send('issue_certificate')['CertificateArn']

    def read_attributes(self) -> JsonObject:
        return {
            'Arn': self.id,
            'Certificate': self.send('get_certificate', CertificateArn=self.id)['Certificate'],
        }

    def delete(self) -> None:
        """As on AWS, the certificate stays valid."""


class Permission(Inert):
    type = 'AWS::ACMPCA::Permission'

    def create(self) -> str:
        self._used.update(self.properties)
        self.context.warn(
            f'{self.type} has no effect in Riparium: it only lets Certificate Manager renew certificates.'
        )
        return super().create()
