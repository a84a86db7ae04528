"""The kinds of event. Each module of this package registers its own, and `event.all_kinds` imports them all."""
