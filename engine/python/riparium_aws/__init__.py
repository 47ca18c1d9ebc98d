"""Riparium's add-on to the AWS emulator MiniStack. See ../README.md."""
