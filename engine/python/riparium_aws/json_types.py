"""The types of API documents and templates, whose shapes AWS defines."""

from typing import Any, TypeAlias

Json: TypeAlias = Any
JsonObject: TypeAlias = dict[str, Json]
