// A library for LD_PRELOAD that lets Heddle run the processes of a forking server one at a time.
//
// A process reports when it would block, and goes on only when Heddle gives it a turn. Its clock, timers, process ids
// and random bytes are virtual. LockstepProcess.java is the other end of the protocol. Without LOCKSTEP_SOCKET, a
// program runs freely, but with a fixed clock and fixed random bytes.
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pwd.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define REAL(f) ({ static typeof(f) *real; real ? real : (real = dlsym(RTLD_NEXT, #f)); })
#define NEVER INT64_MAX

enum order { RUN, ACCEPT, REAP, SNAPSHOT, DISCARD, INTERRUPT };
enum report { BLOCKED, FORKED, SIGNALED, TCP_OPTION, REFUSED, COMMITTING, COMMITTED };
enum role { UNCONFINED, SERVER, CLIENT };
enum { ROOT_PID = 100, PIDS = 1 << 15, MAX_MAPPINGS = 16, MILLION = 1000000 };

struct message { int64_t kind, first, second; };

// The state that all processes share. Times are microseconds since 1970.
static struct tree {
    int64_t now;
    uint64_t random;
    int last_pid;
    pid_t real_pids[PIDS];
} alone = {.now = 946684800L * MILLION}, *tree = &alone;

static struct mapping { void *address; size_t length; int file; } mappings[MAX_MAPPINGS];
static struct sockaddr_un heddle = {.sun_family = AF_UNIX};
static int control = -1, own_pid = ROOT_PID, mapping_count, client_socket = -1;
static int64_t alarm_at = NEVER, client_address;
static pid_t snapshot_pid;
static bool in_snapshot;

// Called in each forked process. The source that knows the server is appended to this one, and defines it.
static void child_started(void);
// Defined in confinement.c.
static void confine(enum role wanted);

static int fail(int error) {
    errno = error;
    return -1;
}

// ---- turns ----

// Ends this process, because Heddle has closed the socket or has died. The root ends its children first.
static void end(void) {
    if (own_pid == ROOT_PID && !in_snapshot) {
        for (int pid = ROOT_PID + 1; pid < PIDS; pid++) {
            if (tree->real_pids[pid]) REAL(kill)(tree->real_pids[pid], SIGKILL);
        }
        if (snapshot_pid) REAL(kill)(snapshot_pid, SIGKILL);
        while (wait(NULL) > 0) {}
    }
    _exit(1);
}

static void report(enum report kind, int64_t first, int64_t second) {
    struct message message = {kind, first, second};
    if (send(control, &message, sizeof message, MSG_NOSIGNAL) != sizeof message) end();
}

static int connect_to_heddle(void) {
    int own = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (REAL(connect)(own, (struct sockaddr *) &heddle, sizeof heddle)) end();
    return own;
}

// Forks a process with its own connection to Heddle. The child must wait for its turn.
static pid_t fork_connected(int pid) {
    int own = connect_to_heddle();
    pid_t real = REAL(fork)();
    if (real < 0) end();
    close(real ? own : control);
    if (real) report(FORKED, pid, real);
    else control = own;
    return real;
}

// Makes all shared memory copy-on-write and lets writes to files fail, so that this process affects no other.
static void become_snapshot(void) {
    in_snapshot = true;
    for (struct mapping *next = mappings; next < mappings + mapping_count; next++) {
        void *own = REAL(mmap)(next->address, next->length, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED, next->file, 0);
        if (own == MAP_FAILED) end();
    }
    setrlimit(RLIMIT_FSIZE, &(struct rlimit) {0, 0});
}

// Ends the snapshot, and hides that event from the server.
static void discard_snapshot(void) {
    sigset_t child;
    sigemptyset(&child);
    sigaddset(&child, SIGCHLD);
    REAL(kill)(snapshot_pid, SIGKILL);
    REAL(waitpid)(snapshot_pid, NULL, 0);
    sigtimedwait(&child, NULL, &(struct timespec) {0});
    snapshot_pid = 0;
}

// Waits until a child has ended. Its signal is raised again, because discard_snapshot may have taken it.
static void await_exit(pid_t real) {
    waitid(P_PID, real, &(siginfo_t) {0}, WEXITED | WNOWAIT);
    REAL(kill)(REAL(getpid)(), SIGCHLD);
}

// Carries out Heddle's orders until this process may run. All signals must be blocked.
static void await_turn(void) {
    for (struct message order;;) {
        if (recv(control, &order, sizeof order, MSG_WAITALL) != sizeof order) end();
        switch (order.kind) {
        case RUN: tree->now = order.first; return;
        case ACCEPT: client_address = order.first; break;
        case REAP: await_exit(order.first); break;
        case SNAPSHOT: if (!(snapshot_pid = fork_connected(ROOT_PID))) become_snapshot(); break;
        case DISCARD: discard_snapshot(); break;
        case INTERRUPT: raise(SIGINT); break;
        }
    }
}

static sigset_t block_signals(void) {
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);
    return before;
}

// Gives up the turn, at most until a deadline. Returns true if a signal was delivered.
static bool yield_until(int64_t deadline) {
    sigset_t before = block_signals(), pending;
    report(BLOCKED, deadline, alarm_at);
    await_turn();
    if (tree->now >= alarm_at) {
        alarm_at = NEVER;
        raise(SIGALRM);
    }
    sigpending(&pending);
    sigprocmask(SIG_SETMASK, &before, NULL);
    for (int signal = 1; signal < SIGRTMIN; signal++) {
        if (sigismember(&pending, signal) == 1 && !sigismember(&before, signal)) return true;
    }
    return false;
}

__attribute__((constructor)) static void begin(void) {
    const char *path = getenv("LOCKSTEP_SOCKET"), *user = getenv("LOCKSTEP_USER");
    if (user && !geteuid() && (setgroups(0, NULL) || setgid(atoi(user)) || setuid(atoi(user)))) _exit(1);
    if (getenv("LOCKSTEP_CLIENT")) confine(CLIENT);
    if (!path) return;
    setsid(); // The terminal's signals are meant for Heddle.
    strncpy(heddle.sun_path, path, sizeof heddle.sun_path - 1);
    control = connect_to_heddle();
    tree = mmap(NULL, sizeof *tree, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    tree->random = strtoll(getenv("LOCKSTEP_SEED"), NULL, 10);
    tree->real_pids[tree->last_pid = ROOT_PID] = REAL(getpid)();
    confine(SERVER);
    await_turn();
}

// ---- the user ----

// Containers often run under a user id without a name, which a server may refuse. Here, every id has the same name.
int getpwuid_r(uid_t id, struct passwd *entry, char *buffer, size_t length, struct passwd **result) {
    *entry = (struct passwd) {.pw_name = "heddle", .pw_passwd = "x", .pw_uid = id, .pw_gid = getegid(),
                              .pw_gecos = "", .pw_dir = "/nonexistent", .pw_shell = "/bin/sh"};
    *result = entry;
    return 0;
}

struct passwd *getpwuid(uid_t id) {
    static struct passwd entry;
    struct passwd *result;
    char unused;
    getpwuid_r(id, &entry, &unused, sizeof unused, &result);
    return result;
}

// ---- waiting ----

int epoll_wait(int set, struct epoll_event *events, int count, int millis) {
    if (control < 0) return REAL(epoll_wait)(set, events, count, millis);
    for (int64_t deadline = millis < 0 ? NEVER : tree->now + millis * 1000L;;) {
        int ready = REAL(epoll_wait)(set, events, count, 0);
        if (ready || tree->now >= deadline) return ready;
        if (yield_until(deadline)) return fail(EINTR);
    }
}

int select(int count, fd_set *reads, fd_set *writes, fd_set *errors, struct timeval *time) {
    if (control < 0 || writes || errors) return REAL(select)(count, reads, writes, errors, time);
    fd_set wanted = reads ? *reads : (fd_set) {0};
    for (int64_t deadline = time ? tree->now + time->tv_sec * MILLION + time->tv_usec : NEVER;;) {
        if (reads) *reads = wanted;
        int ready = REAL(select)(count, reads, NULL, NULL, &(struct timeval) {0});
        if (ready || tree->now >= deadline) return ready;
        if (yield_until(deadline)) return fail(EINTR);
    }
}

int nanosleep(const struct timespec *time, struct timespec *left) {
    if (left) *left = (struct timespec) {0};
    return select(0, NULL, NULL, NULL, &(struct timeval) {time->tv_sec, time->tv_nsec / 1000});
}

// Polls, because a process rarely holds a semaphore at the end of its turn.
int sem_wait(sem_t *semaphore) {
    while (sem_trywait(semaphore)) nanosleep(&(struct timespec) {0, MILLION}, NULL);
    return 0;
}

// ---- processes ----

pid_t fork(void) {
    if (control < 0) return REAL(fork)();
    do tree->last_pid = tree->last_pid + 1 < PIDS ? tree->last_pid + 1 : ROOT_PID;
    while (tree->real_pids[tree->last_pid]);
    int pid = tree->last_pid;
    sigset_t before = block_signals();
    pid_t real = in_snapshot ? 0 : fork_connected(pid); // A snapshot turns into its only child.
    if (real) {
        tree->real_pids[pid] = real;
        client_socket = -1;
    } else {
        own_pid = pid;
        alarm_at = NEVER;
        if (!in_snapshot) await_turn();
        child_started();
    }
    sigprocmask(SIG_SETMASK, &before, NULL);
    return real ? pid : 0;
}

pid_t getpid(void) {
    return own_pid;
}

pid_t waitpid(pid_t any, int *status, int options) {
    pid_t real = REAL(waitpid)(any, status, options);
    for (int pid = ROOT_PID; control >= 0 && real > 0 && pid < PIDS; pid++) {
        if (tree->real_pids[pid] == real) {
            tree->real_pids[pid] = 0;
            return pid;
        }
    }
    return real;
}

int kill(pid_t target, int signal) {
    int pid = abs(target);
    if (pid == own_pid) return REAL(kill)(REAL(getpid)(), signal);
    if (pid >= PIDS || !tree->real_pids[pid]) return fail(ESRCH);
    if (in_snapshot || !signal) return 0;
    report(SIGNALED, pid, 0);
    return REAL(kill)(tree->real_pids[pid], signal);
}

// ---- shared memory ----

// Backs the root's shared memory by files, which a snapshot can map again.
void *mmap(void *address, size_t length, int protection, int flags, int file, off_t offset) {
    if (in_snapshot) flags = (flags & ~MAP_SHARED) | MAP_PRIVATE;
    if (control < 0 || own_pid != ROOT_PID || !(flags & MAP_SHARED) || !(protection & PROT_WRITE)) {
        return REAL(mmap)(address, length, protection, flags, file, offset);
    }
    int own = flags & MAP_ANONYMOUS ? memfd_create("lockstep", MFD_CLOEXEC) : dup(file);
    if (mapping_count == MAX_MAPPINGS || (flags & MAP_ANONYMOUS && ftruncate(own, length))) return MAP_FAILED;
    address = REAL(mmap)(address, length, protection, MAP_SHARED, own, 0);
    mappings[mapping_count++] = (struct mapping) {address, length, own};
    return address;
}

// Marks a segment for removal at once, so that it does not outlive a killed server.
void *shmat(int segment, const void *address, int flags) {
    struct shmid_ds status;
    void *attached = REAL(shmat)(segment, address, flags);
    if (!shmctl(segment, IPC_STAT, &status) && status.shm_cpid == REAL(getpid)()) shmctl(segment, IPC_RMID, NULL);
    return attached;
}

// ---- time ----

int clock_gettime(clockid_t clock, struct timespec *time) {
    *time = (struct timespec) {tree->now / MILLION, tree->now % MILLION * 1000};
    return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
    *time = (struct timeval) {tree->now / MILLION, tree->now % MILLION};
    return 0;
}

time_t time(time_t *result) {
    if (result) *result = tree->now / MILLION;
    return tree->now / MILLION;
}

int setitimer(__itimer_which_t which, const struct itimerval *timer, struct itimerval *old) {
    if (getenv("LOCKSTEP_CLIENT")) return fail(ENOSYS); // It would wait forever, as its clock stands still.
    int64_t delay = timer->it_value.tv_sec * MILLION + timer->it_value.tv_usec;
    alarm_at = delay ? tree->now + delay : NEVER;
    return 0;
}

// ---- random bytes, as OpenSSL, libuuid and /dev/urandom provide them ----

// Takes the high bytes of Knuth's linear congruential generator for MMIX.
int RAND_bytes(unsigned char *bytes, int count) {
    while (count--) *bytes++ = (tree->random = tree->random * 6364136223846793005UL + 1442695040888963407UL) >> 56;
    return 1;
}

int RAND_poll(void) { return 1; }

int RAND_status(void) { return 1; }

static int random_file(void) {
    unsigned char bytes[1024];
    int file = memfd_create("urandom", MFD_CLOEXEC);
    RAND_bytes(bytes, sizeof bytes);
    return pwrite(file, bytes, sizeof bytes, 0) < 0 ? -1 : file;
}

void uuid_generate_random(unsigned char *uuid) {
    RAND_bytes(uuid, 16);
    uuid[6] = (uuid[6] & 0x0f) | 0x40;
    uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

// Version 1 of RFC 9562 counts 100 ns since 1582, and stores the low bits first.
void uuid_generate_time(unsigned char *uuid) {
    uint64_t ticks = tree->now * 10 + 0x01b21dd213814000;
    uint64_t fields = htobe64(ticks << 32 | (ticks >> 16 & 0xffff0000) | 0x1000 | ticks >> 48);
    uuid_generate_random(uuid);
    memcpy(uuid, &fields, sizeof fields);
}

// ---- the client's Unix socket, which looks like the simulated TCP connection ----

static int tcp_address(struct sockaddr *address, socklen_t *length, uint32_t host, uint16_t port) {
    struct sockaddr_in tcp = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(host)}};
    memcpy(address, &tcp, *length = sizeof tcp);
    return 0;
}

// The client's address has the server's port, the client's host and the client's port, in 16, 32 and 16 bits.
int accept(int listener, struct sockaddr *address, socklen_t *length) {
    int accepted = REAL(accept)(listener, address, length);
    client_socket = client_address ? accepted : -1;
    if (client_address) tcp_address(address, length, client_address >> 16, client_address);
    return accepted;
}

int getsockname(int socket, struct sockaddr *address, socklen_t *length) {
    if (socket != client_socket) return REAL(getsockname)(socket, address, length);
    return tcp_address(address, length, INADDR_LOOPBACK, client_address >> 48);
}

int setsockopt(int socket, int level, int name, const void *value, socklen_t length) {
    if (socket != client_socket || level != IPPROTO_TCP) return REAL(setsockopt)(socket, level, name, value, length);
    report(TCP_OPTION, name, *(const int *) value);
    return 0;
}

// Returns the defaults of Linux.
int getsockopt(int socket, int level, int name, void *value, socklen_t *length) {
    if (socket != client_socket || level != IPPROTO_TCP) return REAL(getsockopt)(socket, level, name, value, length);
    *(int *) value = name == TCP_KEEPIDLE ? 7200 : name == TCP_KEEPINTVL ? 75 : name == TCP_KEEPCNT ? 9 : 0;
    return 0;
}
