"""The kinds of work. Each function returns a `Work` for the sizes that it is given."""
