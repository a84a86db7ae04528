/*
 * Makes the start of a managed thread wait while the host has no thread to give (docs/internals/runtime.md).
 * .NET ends the process if its thread pool or its signal handling cannot start one, and no managed code can catch that.
 * Daemon.targets links this file into the native daemons with the linker's option --wrap.
 */
#include <stdint.h>
#include <unistd.h>

enum { PAUSE_MICROSECONDS = 20000, ATTEMPTS_IN_A_MINUTE = 3000 };

int32_t __real_SystemNative_CreateThread(uintptr_t stack_size, void *(*start)(void *), void *argument);

int32_t __wrap_SystemNative_CreateThread(uintptr_t stack_size, void *(*start)(void *), void *argument)
{
    for (int attempt = 0; attempt < ATTEMPTS_IN_A_MINUTE; attempt++) {
        if (__real_SystemNative_CreateThread(stack_size, start, argument)) return 1;
        usleep(PAUSE_MICROSECONDS);
    }
    return 0;
}
