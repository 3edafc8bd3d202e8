// Preloaded into User-Mode Linux 6.1, so that it runs on CPUs with AMX.
//
// It restores a process's vector registers from a buffer of 2,696 bytes, but the host's kernel accepts only the CPU's
// whole XSAVE area. This pads the buffer with zeros, the initial state of registers that a guest cannot enable.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <stdarg.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/types.h>
#include <sys/uio.h>

static long (*libc_ptrace)(enum __ptrace_request, ...);

// Static, because the guest's kernel stacks are small. It has one CPU and no preemption.
static char area[1 << 16];
static struct iovec whole = {area, 0};

[[gnu::constructor]] static void find_libc_ptrace() {
    libc_ptrace = dlsym(RTLD_NEXT, "ptrace");
}

static long set_xstate(pid_t pid, const struct iovec *given) {
    if (whole.iov_len == 0) {
        struct iovec probe = {area, sizeof area};
        if (libc_ptrace(PTRACE_GETREGSET, pid, NT_X86_XSTATE, &probe) < 0) {
            return -1;
        }
        whole.iov_len = probe.iov_len;
        memset(area, 0, sizeof area);
    }
    memcpy(area, given->iov_base, given->iov_len);
    return libc_ptrace(PTRACE_SETREGSET, pid, NT_X86_XSTATE, &whole);
}

long ptrace(enum __ptrace_request request, ...) {
    va_list arguments;
    va_start(arguments);
    pid_t pid = va_arg(arguments, pid_t);
    void *address = va_arg(arguments, void *);
    void *data = va_arg(arguments, void *);
    va_end(arguments);
    if (request == PTRACE_SETREGSET && address == (void *)NT_X86_XSTATE) {
        return set_xstate(pid, data);
    }
    return libc_ptrace(request, pid, address, data);
}
