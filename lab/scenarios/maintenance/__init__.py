"""Rolling work and drills on lab hosts."""
