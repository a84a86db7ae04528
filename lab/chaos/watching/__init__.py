"""The parts of the observer. They read the kernel's view of the lab's hosts, and start no program in them."""
