// The part of the preloaded library that knows PostgreSQL. It is compiled after confinement.c, in one unit.

// The libraries of procedural languages have names such as plperl.so. Only PL/pgSQL cannot call the operating system.
static bool is_interpreter(const char *name) {
    return !strncmp(name, "pl", strlen("pl")) && strncmp(name, "plpgsql", strlen("plpgsql"));
}

// From PostgreSQL's access/xact.h. The symbols are weak, because initdb loads this library too.
enum { XACT_EVENT_COMMIT = 0, XACT_EVENT_PRE_COMMIT = 5 };
void RegisterXactCallback(void (*callback)(int event, void *argument), void *argument) __attribute__((weak));
uint32_t GetTopTransactionIdIfAny(void) __attribute__((weak));
bool IsTransactionBlock(void) __attribute__((weak));

// A real commit waits for the disk, so other sessions can run between a statement and its automatic commit.
static void on_transaction_event(int event, void *unused) {
    if (!GetTopTransactionIdIfAny()) return;
    if (event == XACT_EVENT_PRE_COMMIT && client_socket >= 0 && !IsTransactionBlock()) {
        report(COMMITTING, 0, 0);
        yield_until(NEVER);
    } else if (event == XACT_EVENT_COMMIT) {
        report(COMMITTED, 0, 0);
    }
}

static void child_started(void) {
    if (RegisterXactCallback) RegisterXactCallback(on_transaction_event, NULL);
}
