"""The run that every commit must pass. .ci/run starts it."""
