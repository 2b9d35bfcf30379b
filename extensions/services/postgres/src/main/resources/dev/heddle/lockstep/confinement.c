// The part of the preloaded library that keeps a server, and a client that runs a script, away from the rest of the
// machine. It is compiled after lockstep.c, in one unit.
//
// There are two layers. The functions here replace those of the C library, and tell Heddle what they have blocked.
// Landlock, if the kernel has it, also stops the code that bypasses these functions.
#include <dirent.h>
#include <limits.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#define CALLER __builtin_return_address(0)
#define COUNT(array) (sizeof(array) / sizeof *(array))

// In the same order as in BlockedOperation.java.
enum operation { PROGRAM, CONNECTION, WRITE, READ, LIBRARY };
enum { MAX_INSTALLED = 64, FIRST_BLOCKED_EXIT = 64 };

static enum role role = UNCONFINED;
static int client_exit;
// Real paths: the directory in which the program has started, the data in it, and what else the program may read.
static char *own_directory, *data_directory, *installed[MAX_INSTALLED];
static int installed_count;

// Defined by the source that knows the server. Returns true for a library that would run code from the server's clients.
static bool is_interpreter(const char *name);

// ---- paths ----

static bool is_below(const char *path, const char *directory) {
    size_t length = strlen(directory);
    return !strncmp(path, directory, length) && (path[length] == '/' || !path[length]);
}

// Finds the real path of a file, or of its nearest existing directory. The result is empty if there is none.
static void resolve(const char *path, char real[PATH_MAX]) {
    char rest[PATH_MAX];
    int length = snprintf(rest, sizeof rest, "%s%s", path[0] == '/' ? "" : "./", path);
    while (length >= PATH_MAX || !realpath(rest, real)) {
        char *slash = strrchr(rest, '/');
        if (length >= PATH_MAX || !slash) {
            real[0] = '\0';
            return;
        }
        *slash = '\0';
    }
}

static bool is_installed(const char *real) {
    for (int i = 0; i < installed_count; i++) {
        if (is_below(real, installed[i])) return true;
    }
    return false;
}

static bool leads_into(const char *directory, const char *path) {
    char real[PATH_MAX];
    resolve(path, real);
    return is_below(real, directory);
}

// A server names most of its data relative to its directory, in which it cannot create a link.
static bool is_data(const char *path) {
    return role == SERVER && path[0] != '/' && !strstr(path, "..");
}

static bool may_read(const char *path) {
    if (role == UNCONFINED || is_data(path)) return true;
    char real[PATH_MAX];
    resolve(path, real);
    return is_installed(real) || (role == SERVER && is_below(real, own_directory));
}

static bool may_write(const char *path) {
    if (role == UNCONFINED || is_data(path)) return true;
    if (role == CLIENT) return !strcmp(path, "/dev/null");
    return leads_into(own_pid == ROOT_PID ? own_directory : data_directory, path); // The root also has a socket.
}

static void add_installed(const char *parent, const char *name) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s%s", parent, name);
    char *real = realpath(path, NULL);
    if (real && installed_count < MAX_INSTALLED) installed[installed_count++] = real;
}

// Lists the machine's libraries with their data, such as time zones, and the installation of this program.
static void find_installed(void) {
    static const char *const usual[] = {
        "/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/share", "/usr/local/lib", "/usr/local/share", "/nix/store",
        "/var/cache/postgresql", "/etc/ld.so.cache", "/etc/localtime", "/etc/ssl/openssl.cnf", "/proc/meminfo",
        "/dev/null", "/dev/urandom"};
    for (size_t i = 0; i < COUNT(usual); i++) add_installed(usual[i], "");
    // Homebrew's etc and var have the user's own settings and databases.
    static const char *const of_homebrew[] = {"/Cellar", "/lib", "/share"};
    for (size_t i = 0; i < COUNT(of_homebrew); i++) add_installed("/home/linuxbrew/.linuxbrew", of_homebrew[i]);

    char *programs = realpath((const char *) getauxval(AT_EXECFN), NULL);
    if (!programs) _exit(1);
    *strrchr(programs, '/') = '\0';
    add_installed(programs, "");
    add_installed(programs, "/../lib");
    add_installed(programs, "/../lib64");
    // In a home directory, .local/share also has the data of the user's applications.
    add_installed(programs, strstr(programs, "/.local/bin") ? "/../share/postgresql" : "/../share");

    const char *libraries = getenv("LD_LIBRARY_PATH");
    char *rest = libraries ? strdup(libraries) : NULL;
    for (char *next; (next = strsep(&rest, ":"));) {
        if (next[0] == '/') add_installed(next, "");
    }
}

// ---- Landlock, as landlock(7) describes it. Older systems lack its header. ----

enum { CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446, ASK_FOR_VERSION = 1, PATH_BENEATH = 1 };
enum { WITH_RENAMING = 2, WITH_TRUNCATION = 3, WITH_TCP = 4, WITH_SCOPES = 6 };
enum {
    EXECUTE = 1 << 0, WRITE_FILE = 1 << 1, READ_FILE = 1 << 2, READ_DIRECTORY = 1 << 3, MAKE_LINK = 1 << 12,
    TRUNCATE = 1 << 14, ALL_FILE_RIGHTS = (1 << 15) - 1, BIND_AND_CONNECT = 3, SOCKETS_AND_SIGNALS = 3
};

static void allow(int ruleset, const char *path, uint64_t rights) {
    struct __attribute__((packed)) { uint64_t rights; int32_t file; } rule = {rights, REAL(open)(path, O_PATH)};
    if (rule.file < 0) return;
    if (syscall(ADD_RULE, ruleset, PATH_BENEATH, &rule, 0)) {
        // The kernel rejects the rights of a directory for any other file.
        rule.rights &= ~READ_DIRECTORY;
        syscall(ADD_RULE, ruleset, PATH_BENEATH, &rule, 0);
    }
    close(rule.file);
}

static void restrict_in_kernel(void) {
    long version = syscall(CREATE_RULESET, NULL, 0, ASK_FOR_VERSION);
    if (version < WITH_RENAMING) return;
    struct { uint64_t files, network, scopes; } handled = {
        .files = version >= WITH_TRUNCATION ? ALL_FILE_RIGHTS : ALL_FILE_RIGHTS & ~TRUNCATE,
        .network = version >= WITH_TCP ? BIND_AND_CONNECT : 0,
        .scopes = version >= WITH_SCOPES ? SOCKETS_AND_SIGNALS : 0};
    int ruleset = syscall(CREATE_RULESET, &handled, sizeof handled, 0);
    for (int i = 0; i < installed_count; i++) allow(ruleset, installed[i], READ_FILE | READ_DIRECTORY);
    // The dynamic linker may find the libraries of an extension anywhere in these.
    allow(ruleset, "/usr", READ_FILE);
    allow(ruleset, "/opt", READ_FILE);
    allow(ruleset, "/dev/null", WRITE_FILE);
    if (role == SERVER) allow(ruleset, own_directory, handled.files & ~(EXECUTE | MAKE_LINK));
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || syscall(RESTRICT_SELF, ruleset, 0)) {
        perror("cannot confine this program with Landlock");
        _exit(1);
    }
    close(ruleset);
}

static void confine(enum role wanted) {
    own_directory = realpath(".", NULL);
    if (!own_directory || asprintf(&data_directory, "%s/data", own_directory) < 0) _exit(1);
    find_installed();
    role = wanted;
    restrict_in_kernel();
}

// ---- blocking ----

// Returns false only if this program is not confined.
static bool blocks(enum operation attempt) {
    if (role == UNCONFINED) return false;
    if (role == SERVER) report(REFUSED, attempt, 0);
    else if (!client_exit) client_exit = FIRST_BLOCKED_EXIT + attempt;
    return fail(EPERM);
}

// A client has no connection to Heddle, and its script may ignore errors.
__attribute__((destructor)) static void end_client(void) {
    if (client_exit) _exit(client_exit);
}

static bool is_program(const void *code) {
    Dl_info caller, program;
    return dladdr(code, &caller) && dladdr((void *) getauxval(AT_PHDR), &program)
        && caller.dli_fbase == program.dli_fbase;
}

// Libraries look for their optional settings all over the machine, so only the program's own reads are reported.
static bool blocks_read(const char *path, const void *caller) {
    if (may_read(path)) return false;
    return is_program(caller) ? blocks(READ) : fail(ENOENT);
}

static bool blocks_write(const char *path) {
    return !may_write(path) && blocks(WRITE);
}

static bool blocks_change(const char *path) {
    return in_snapshot ? fail(EROFS) : blocks_write(path);
}

// ---- programs and libraries ----

FILE *popen(const char *command, const char *mode) {
    return blocks(PROGRAM) ? NULL : REAL(popen)(command, mode);
}

int system(const char *command) {
    return blocks(PROGRAM) ? -1 : REAL(system)(command);
}

// A server can write a library into its directory, and loading it would run its code.
void *dlopen(const char *path, int flags) {
    if (role == SERVER && path && is_program(CALLER)) {
        char real[PATH_MAX];
        resolve(path, real);
        if (!is_installed(real) || is_interpreter(strrchr(real, '/') + 1)) {
            blocks(LIBRARY);
            return NULL;
        }
    }
    return REAL(dlopen)(path, flags);
}

// ---- connections ----

int socket(int domain, int type, int protocol) {
    bool is_internet = domain == AF_INET || domain == AF_INET6;
    return is_internet && blocks(CONNECTION) ? -1 : REAL(socket)(domain, type, protocol);
}

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    const char *path = address->sa_family == AF_UNIX ? ((const struct sockaddr_un *) address)->sun_path : "";
    bool is_own_server = role == CLIENT && path[0] == '/' && leads_into(own_directory, path);
    return !is_own_server && blocks(CONNECTION) ? -1 : REAL(connect)(socket, address, length);
}

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
    bool numeric = hints && hints->ai_flags & AI_NUMERICHOST;
    return !numeric && blocks(CONNECTION) ? EAI_FAIL : REAL(getaddrinfo)(host, service, hints, result);
}

// ---- files ----

FILE *fopen(const char *path, const char *mode) {
    bool only_reads = mode[0] == 'r' && !strchr(mode, '+');
    bool blocked = only_reads ? blocks_read(path, CALLER) : blocks_change(path);
    return blocked ? NULL : REAL(fopen)(path, mode);
}

FILE *freopen(const char *path, const char *mode, FILE *stream) {
    bool only_reads = mode[0] == 'r' && !strchr(mode, '+');
    bool blocked = path && (only_reads ? blocks_read(path, CALLER) : blocks_change(path));
    return blocked ? NULL : REAL(freopen)(path, mode, stream);
}

int open(const char *path, int flags, ...) {
    if (!in_snapshot && !strcmp(path, "/dev/urandom")) return random_file();
    va_list rest;
    va_start(rest, flags);
    int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
    va_end(rest);
    bool blocked;
    if (flags & O_CREAT) blocked = blocks_change(path);
    else if (flags & (O_ACCMODE | O_TRUNC)) blocked = blocks_write(path);
    else blocked = blocks_read(path, CALLER);
    return blocked ? -1 : REAL(open)(path, flags, mode);
}

DIR *opendir(const char *path) {
    return blocks_read(path, CALLER) ? NULL : REAL(opendir)(path);
}

int stat(const char *path, struct stat *status) {
    return role == SERVER && blocks_read(path, CALLER) ? -1 : REAL(stat)(path, status);
}

// A server that was built for a glibc before 2.33, as conda-forge's is, calls this in place of stat.
int __xstat(int version, const char *path, struct stat *status) {
    (void) version;
    return role == SERVER && blocks_read(path, CALLER) ? -1 : syscall(SYS_newfstatat, AT_FDCWD, path, status, 0);
}

int chmod(const char *path, mode_t mode) {
    return blocks_change(path) ? -1 : REAL(chmod)(path, mode);
}

int mkdir(const char *path, mode_t mode) {
    return blocks_change(path) ? -1 : REAL(mkdir)(path, mode);
}

int rmdir(const char *path) {
    return blocks_change(path) ? -1 : REAL(rmdir)(path);
}

int unlink(const char *path) {
    return blocks_change(path) ? -1 : REAL(unlink)(path);
}

int truncate(const char *path, off_t length) {
    return blocks_change(path) ? -1 : REAL(truncate)(path, length);
}

int rename(const char *from, const char *to) {
    return blocks_change(from) || blocks_change(to) ? -1 : REAL(rename)(from, to);
}

int link(const char *from, const char *to) {
    return blocks_change(from) || blocks_change(to) ? -1 : REAL(link)(from, to);
}

int symlink(const char *target, const char *path) {
    return blocks(WRITE) ? -1 : REAL(symlink)(target, path);
}

// A program that was built for large files, or with _FORTIFY_SOURCE, calls the same functions by other names.
#define ALIAS(name, function) __asm__(".globl " #name "\n.set " #name ", " #function)
ALIAS(fopen64, fopen);
ALIAS(freopen64, freopen);
ALIAS(open64, open);
ALIAS(__open_2, open);
ALIAS(__open64_2, open);
ALIAS(stat64, stat);
ALIAS(truncate64, truncate);
