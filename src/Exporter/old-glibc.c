// The .NET runtime calls two functions that glibc 2.17 lacks. If they fail with ENOSYS, it reads /dev/urandom instead.
// They are hidden, so that OpenSSL still finds the real ones on a newer system.
#include <stddef.h>

int *__errno_location(void); // errno.h needs the kernel's headers, which the sysroot lacks
#pragma GCC visibility push(hidden)

enum { ENOSYS = 38 };

long getrandom(void *buffer, size_t length, unsigned flags)
{
    *__errno_location() = ENOSYS;
    return -1;
}

int getentropy(void *buffer, size_t length)
{
    return (int)getrandom(buffer, length, 0);
}
