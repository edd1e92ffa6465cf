// Usage: network [--no-ipv6] PROGRAM ARGUMENT…
// Brings up the loopback interface of a new network namespace, and runs a program. With --no-ipv6 that program gets no
// IPv6 sockets, as on a kernel that was booted with ipv6.disable=1.
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <net/if.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static int refuse_ipv6(void) {
    struct sock_filter steps[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0])),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_INET6, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EAFNOSUPPORT),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {sizeof steps / sizeof *steps, steps};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
}

int main(int count, char **arguments) {
    struct ifreq loopback = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    int no_ipv6 = count > 1 && strcmp(arguments[1], "--no-ipv6") == 0;
    char **program = arguments + 1 + no_ipv6;
    int failed = ioctl(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), SIOCSIFFLAGS, &loopback);
    if (!failed && no_ipv6) failed = refuse_ipv6();
    if (!failed && *program) execvp(*program, program);
    perror("network");
    return 1;
}
