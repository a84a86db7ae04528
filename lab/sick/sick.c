/* A preload library that makes the disk, the resolver, the user directory and the clock of a cluster stack sick.
 * Every program of the host loads it, but it acts only in those of the stack. See README.md.
 * A fault lasts while its file exists in /etc/sick, so it can begin and end while the daemons run. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <netdb.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/reboot.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

#define FAULT(name) "/etc/sick/" name
#define DISK "/var/"
#define REAL(name) ({ \
    static __typeof__(&name) real; \
    if (!real) real = real_dlsym()(RTLD_NEXT, #name); \
    real; })

/* What a change of the disk uses up. */
enum need { NOTHING, SPACE, INODE };

static bool is_daemon;
static bool is_daemon_or_tool;

static __typeof__(&dlsym) real_dlsym(void)
{
    static __typeof__(&dlsym) real;
    if (!real) real = dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.34");
    return real;
}

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* The target is empty if there is no such link. */
static void read_link(const char *link, char *target, size_t size)
{
    int saved = errno;
    ssize_t length = readlink(link, target, size - 1);
    target[length < 0 ? 0 : length] = '\0';
    errno = saved;
}

__attribute__((constructor)) static void identify_program(void)
{
    char path[512];
    read_link("/proc/self/exe", path, sizeof path);
    const char *name = basename(path);
    is_daemon = starts_with(name, "mainstay-") || starts_with(name, "pacemaker") || strcmp(name, "corosync") == 0;
    is_daemon_or_tool = is_daemon || strcmp(name, "mainstay") == 0;
}

static bool exists(const char *path)
{
    int saved = errno;
    bool found = access(path, F_OK) == 0;
    errno = saved;
    return found;
}

static bool is_on(const char *fault)
{
    return is_daemon && exists(fault);
}

static void hang_while(const char *fault)
{
    while (is_on(fault)) usleep(200000);
}

static int fail(int error)
{
    errno = error;
    return -1;
}

/* The disk */

static bool is_below(int fd, const char *folder)
{
    char link[40];
    char path[64];
    if (!is_daemon) return false;
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    read_link(link, path, sizeof path);
    return starts_with(path, folder);
}

static bool is_on_disk(const char *path)
{
    return is_daemon_or_tool && starts_with(path, DISK) && !starts_with(path, "/var/run/");
}

/* Returns 0 when the disk has taken a change, or -1 with errno. */
static int change_disk(enum need need)
{
    hang_while(FAULT("disk-hang"));
    if (is_on(FAULT("disk-read-only"))) return fail(EROFS);
    if (need == SPACE && is_on(FAULT("disk-full"))) return fail(ENOSPC);
    if (need == INODE && is_on(FAULT("disk-no-inodes"))) return fail(ENOSPC);
    return 0;
}

static bool refuses_write(int fd)
{
    return is_below(fd, DISK) && change_disk(SPACE) != 0;
}

int fsync(int fd)
{
    struct stat status;
    if (!is_below(fd, DISK)) return REAL(fsync)(fd);
    hang_while(FAULT("disk-hang"));
    if (is_on(FAULT("fsync-slow"))) sleep(3);
    if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) {
        if (is_on(FAULT("fsync-eio"))) return fail(EIO);
        if (is_on(FAULT("fsync-lose"))) {
            /* The data never reach the disk. A real file would show that only after the next boot. */
            if (ftruncate(fd, 0) != 0) return -1;
            return fail(EIO);
        }
    }
    return REAL(fsync)(fd);
}

int fdatasync(int fd)
{
    return is_daemon ? fsync(fd) : REAL(fdatasync)(fd);
}

ssize_t write(int fd, const void *bytes, size_t count)
{
    return refuses_write(fd) ? -1 : REAL(write)(fd, bytes, count);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at)
{
    return refuses_write(fd) ? -1 : REAL(pwrite64)(fd, bytes, count, at);
}

ssize_t pwritev64(int fd, const struct iovec *parts, int count, off64_t at)
{
    return refuses_write(fd) ? -1 : REAL(pwritev64)(fd, parts, count, at);
}

ssize_t pread64(int fd, void *bytes, size_t count, off64_t at)
{
    if (is_on(FAULT("read-eio")) && is_below(fd, "/var/lib/mainstay/cib/")) return fail(EIO);
    return REAL(pread64)(fd, bytes, count, at);
}

int open64(const char *path, int flags, ...)
{
    va_list rest;
    va_start(rest, flags);
    bool has_mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE;
    mode_t mode = has_mode ? va_arg(rest, mode_t) : 0;
    va_end(rest);
    if (is_on_disk(path) && (flags & O_ACCMODE) != O_RDONLY) {
        bool creates = (flags & O_CREAT) && !exists(path);
        if (change_disk(creates ? INODE : NOTHING) != 0) return -1;
    }
    return REAL(open64)(path, flags, mode);
}

int mkdir(const char *path, mode_t mode)
{
    if (is_on_disk(path) && !exists(path) && change_disk(INODE) != 0) return -1;
    return REAL(mkdir)(path, mode);
}

int rename(const char *from, const char *to)
{
    if (is_on_disk(to) && change_disk(NOTHING) != 0) return -1;
    return REAL(rename)(from, to);
}

int unlink(const char *path)
{
    if (is_on_disk(path) && change_disk(NOTHING) != 0) return -1;
    return REAL(unlink)(path);
}

/* Both structures have these fields, except for the name of the flags. */
#define SHOW_FAULTS(status, flags) do { \
    if (exists(FAULT("disk-full"))) status->f_bfree = status->f_bavail = 0; \
    if (exists(FAULT("disk-no-inodes"))) status->f_ffree = 0; \
    if (exists(FAULT("disk-read-only"))) status->flags |= ST_RDONLY; } while (0)

int statfs64(const char *path, struct statfs64 *status)
{
    int result = REAL(statfs64)(path, status);
    if (result == 0 && is_on_disk(path)) SHOW_FAULTS(status, f_flags);
    return result;
}

int statvfs64(const char *path, struct statvfs64 *status)
{
    int result = REAL(statvfs64)(path, status);
    if (result == 0 && is_on_disk(path)) {
        SHOW_FAULTS(status, f_flag);
        status->f_favail = status->f_ffree;
    }
    return result;
}

/* The resolver and the user directory */

static bool is_address(const char *host)
{
    struct in6_addr address;
    return inet_pton(AF_INET, host, &address) == 1 || inet_pton(AF_INET6, host, &address) == 1;
}

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints, struct addrinfo **result)
{
    bool may_ask = !hints || !(hints->ai_flags & AI_NUMERICHOST);
    if (host && may_ask && !is_address(host)) hang_while(FAULT("dns-hang"));
    return REAL(getaddrinfo)(host, service, hints, result);
}

int getpwnam_r(const char *name, struct passwd *user, char *buffer, size_t size, struct passwd **result)
{
    int error = REAL(getpwnam_r)(name, user, buffer, size, result);
    /* A host asks its directory only for the users that /etc/passwd lacks, but for the groups of every user. */
    if (error == 0 && !*result) hang_while(FAULT("nss-hang"));
    return error;
}

int getgrouplist(const char *name, gid_t group, gid_t *groups, int *count)
{
    hang_while(FAULT("nss-hang"));
    return REAL(getgrouplist)(name, group, groups, count);
}

/* The clock */

/* The offset is the target of a link, so that reading it takes a single call and no descriptor. */
static time_t clock_offset(void)
{
    char seconds[24];
    if (!is_daemon_or_tool) return 0;
    read_link(FAULT("clock"), seconds, sizeof seconds);
    return atoll(seconds);
}

int clock_gettime(clockid_t clock, struct timespec *now)
{
    int result = REAL(clock_gettime)(clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += clock_offset();
    return result;
}

int gettimeofday(struct timeval *now, void *zone)
{
    int result = REAL(gettimeofday)(now, zone);
    if (result == 0 && is_daemon_or_tool) now->tv_sec += clock_offset();
    return result;
}

time_t time(time_t *copy)
{
    time_t now = REAL(time)(NULL) + clock_offset();
    if (copy) *copy = now;
    return now;
}

/* In a lab host, the kernel's reboot would close all TCP connections. The lab's controller resets a host silently. */
int reboot(int how)
{
    int trigger = is_daemon ? open("/run/lab/sysrq", O_WRONLY | O_CLOEXEC) : -1;
    if (trigger < 0 || write(trigger, how == RB_AUTOBOOT ? "b" : "o", 1) != 1) return REAL(reboot)(how);
    while (true) pause();
}

/* A program in C# asks libc itself for the functions that it imports, which would bypass this library. */
void *dlsym(void *library, const char *name)
{
    static const struct { const char *name; void *function; } replaced[] = {
        { "fsync", fsync }, { "write", write }, { "pwrite", pwrite64 }, { "open", open64 }, { "mkdir", mkdir },
        { "unlink", unlink }, { "statfs", statfs64 }, { "statvfs", statvfs64 }, { "getaddrinfo", getaddrinfo },
        { "getpwnam_r", getpwnam_r }, { "getgrouplist", getgrouplist }, { "reboot", reboot },
    };
    if (is_daemon_or_tool && library != RTLD_NEXT) {
        for (size_t i = 0; i < sizeof replaced / sizeof *replaced; i++) {
            if (strcmp(name, replaced[i].name) == 0) return replaced[i].function;
        }
    }
    /* The answer depends on the caller's address, so this must be a tail call. It is one with -O2. */
    return real_dlsym()(library, name);
}
