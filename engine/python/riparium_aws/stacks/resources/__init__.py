"""The resource handlers, in one module for each AWS service. Importing this package fills
resource.HANDLERS."""

import importlib
import pkgutil

for module in pkgutil.iter_modules(__path__):
    importlib.import_module(f'{__name__}.{module.name}')
