"""Holds values against the schemas of the OpenAPI document."""

from functools import cache

from jsonschema import Draft202012Validator

from ballot.http.app import OPERATIONS
from ballot.http.reference.openapi import document


@cache
def api_document():
    return document(OPERATIONS)


def violations(schema, value):
    """Lists the places at which a value does not fit a schema, which may refer to the document's."""
    validator = Draft202012Validator(schema | {"components": api_document()["components"]})
    return [error.json_path for error in validator.iter_errors(value)]
