# shellcheck shell=sh
# Builds the checkout if its sources are newer than heddle.jar, and sets the variable "jar". A release lacks this file.
# The script ./heddle sources it, and provides the function "fail" and the variables "root", "java_home" and "need".
#
# The directory .heddle/ keeps the time and the log of the last build. It may be removed at any time.

jar=$root/tools/cli/target/heddle.jar
# Only --join needs the module with Hazelcast.
case " $* " in
    *" --join"*) module=tools/join last=$root/tools/cli/target/heddle-join.jar ;;
    *) module=tools/cli last=$jar ;;
esac
cache=$root/.heddle
built=$cache/built
log=$cache/build.log

# ---- the build lock ----
# With flock, the kernel releases the lock if its owner dies. The fallback is a file with the owner's
# process id, created atomically with ln.

lock=$cache/lock
lock_held=

try_lock() {
    if command -v flock >/dev/null 2>&1; then
        exec 9> "$lock.flock"
        flock -n 9 || { exec 9>&-; return 1; }
    else
        printf '%s\n' "$$" > "$lock.$$"
        if ! ln "$lock.$$" "$lock" 2>/dev/null; then
            owner=$(cat "$lock" 2>/dev/null || :)
            if [ -n "$owner" ] && ! kill -0 "$owner" 2>/dev/null; then
                # The owner has died: remove the stale lock, so that a retry can succeed.
                mv "$lock" "$lock.dead.$$" 2>/dev/null && rm -f "$lock.dead.$$"
            fi
            rm -f "$lock.$$"
            return 1
        fi
        rm -f "$lock.$$"
        lock_held=yes
    fi
}

unlock() {
    if [ -n "$lock_held" ]; then
        rm -f "$lock"
        lock_held=
    else
        exec 9>&-
    fi
}

trap '[ -z "$lock_held" ] || rm -f "$lock"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

# ---- the build ----

# A build that was killed, or that ran out of space, may have left half of a class or a jar.
is_unfinished() {
    [ -f "$built.new" ] && [ -z "$(find "$built" -newer "$built.new" 2>/dev/null)" ]
}

# Checks the timestamps of directories too, to detect deleted files.
is_stale() {
    ! is_unfinished || return 0
    [ -f "$jar" ] && [ -f "$last" ] || return 0
    # A build without --join renews $built too, so heddle-join.jar keeps the time of its own build.
    if [ "$last" = "$jar" ] && [ -f "$built" ]; then reference=$built; else reference=$last; fi
    [ -n "$(find "$root/pom.xml" "$root"/*/pom.xml "$root"/*/*/pom.xml "$root"/*/*/*/pom.xml \
        "$root"/*/src/main "$root"/*/*/src/main "$root"/*/*/*/src/main -newer "$reference" 2>/dev/null | head -n 1)" ]
}

can_write() {
    mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ] && [ -w "$root/tools/cli" ]
}

# Prints a line for each module that Maven begins; on a terminal each replaces the one before.
show_progress() {
    width=0
    while IFS= read -r line; do
        case $line in
            '[INFO] Building '*' ['*/*']') ;;
            *) continue ;;
        esac
        module=${line#'[INFO] Building '}
        module="heddle: building ${line##* } ${module%% [0-9]*}"
        if [ -t 1 ]; then
            printf '\r%-*s' "$width" "$module"
            width=${#module}
        else
            printf '%s\n' "$module"
        fi
    done
    [ "$width" -eq 0 ] || printf '\r%*s\r' "$width" ''
}

build() {
    mvn=$(command -v mvn) || fail 2 "Heddle has to be built and there is no mvn; install Apache Maven 3.10 or newer and put it on the PATH"
    if [ -x "$java_home/bin/javac" ]; then
        export JAVA_HOME="$java_home"
    elif [ -n "${JAVA_HOME:-}" ]; then
        fail 2 "Heddle has to be built, and JAVA_HOME is $JAVA_HOME, which has no compiler (bin/javac); $need"
    fi
    printf 'heddle: building; this takes about a minute, and longer if Maven has to download (log: %s)\n' "$log" >&2
    if is_unfinished && ! grep -q 'COMPILATION ERROR' "$log" 2>/dev/null; then
        # Maven would take these files for up to date.
        find "$root"/*/target "$root"/*/*/target "$root"/*/*/*/target -type f -newer "$built.new" \
            -exec rm -f {} + 2>/dev/null || :
    fi
    # Take the timestamp first, so that edits during the build trigger a rebuild.
    : > "$built.new"
    rm -f "$built.done"
    # A short build is quickest with a simple collector that seldom runs. A JVM refuses to start with two collectors.
    case "${MAVEN_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
        *GC*) memory= ;;
        *) memory="-XX:+UseParallelGC -XX:InitialRAMPercentage=5 -XX:MetaspaceSize=256m -XX:+UseTransparentHugePages" ;;
    esac
    # The JVM on macOS does not know the flag for huge pages.
    (cd "$root" && MAVEN_OPTS="-XX:+IgnoreUnrecognizedVMOptions $memory ${MAVEN_OPTS:-}" \
        "$mvn" -B -ntp -Dstyle.color=never -T 1C -pl $module -am -Dmaven.test.skip=true package 2>&1 < /dev/null 9>&- \
        && : > "$built.done") | tee "$log" | show_progress >&2
    if [ ! -f "$built.done" ]; then
        sed -n 's/^\[ERROR\] \([^-].*\)/    \1/p' "$log" | head -n 5 >&2
        fail 1 "the build failed; its log is $log"
    fi
    rm -f "$built.done"
    # Maven does not write a jar again if its classes are unchanged.
    [ "$last" = "$jar" ] || touch -c -r "$built.new" "$last"
    mv "$built.new" "$built"
}

if is_stale; then
    if can_write; then
        said=
        until try_lock; do
            [ -n "$said" ] || printf 'heddle: waiting for a build that is under way\n' >&2
            said=yes
            sleep 1
        done
        # The previous lock holder may have built the jar.
        if is_stale; then build; fi
        unlock
    elif [ -f "$jar" ]; then
        printf 'heddle: the sources are newer than %s, which cannot be built again: %s is read-only\n' "$jar" "$root" >&2
    else
        fail 2 "Heddle is not built, and $root is read-only: build it where it can be written"
    fi
fi
