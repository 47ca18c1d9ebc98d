"""Databases and tables of Glue's Data Catalog."""

from ..resource import Resource, updates


class CatalogResource(Resource):
    service = 'glue'

    def generate_name(self) -> str:
        return super().generate_name().lower()


class Database(CatalogResource):
    type = 'AWS::Glue::Database'
    name_property = 'DatabaseInput.Name'

    def generate_name(self) -> str:
        return self.get('DatabaseName') or super().generate_name()

    def create(self) -> str:
        self.send('create_database', DatabaseInput=self['DatabaseInput'] | {'Name': self.name})
        return self.name

    def find(self) -> str | None:
        return self.send('get_database', Name=self.name)['Database']['Name']

    @updates('DatabaseInput')
    def update(self, _old: Resource) -> None:
        self.send('update_database', Name=self.id, DatabaseInput=self['DatabaseInput'] | {'Name': self.id})

    def delete(self) -> None:
        self.send('delete_database', Name=self.id)


class Table(CatalogResource):
    type = 'AWS::Glue::Table'
    name_property = 'TableInput.Name'
    without_effect = ('OpenTableFormatInput',)

    def create(self) -> str:
        self.send('create_table', TableInput=self['TableInput'] | {'Name': self.name})
        return self.name

    def find(self) -> str | None:
        return self.send('get_table', Name=self.name)['Table']['Name']

    @updates('TableInput')
    def update(self, _old: Resource) -> None:
        self.send('update_table', TableInput=self['TableInput'] | {'Name': self.id})

    def delete(self) -> None:
        self.send('delete_table', Name=self.id)
