"""All contact with the internals of the pinned MiniStack version."""
