# shellcheck shell=bash
# Chooses the jobs that a change must pass before it lands. .ci/run sources this file after jobs.sh.

# The budget for a landing's jobs, in the minutes of JOBS. A slow machine takes 50% longer.
LANDING_MINUTES=40

# A change to these paths calls for every job.
COMMON_PATHS='pom.xml|.mvn'

# Prints the commit that the change builds on. A clone of the changed main branch does not tell which commits are new,
# so those of its last day count.
landing_base() {
    local fork
    fork=$(git merge-base HEAD origin/main 2> /dev/null) || true
    if [ -n "${LANDING_BASE:-}" ]; then
        echo "$LANDING_BASE"
    elif [ -n "$fork" ] && [ "$fork" != "$(git rev-parse HEAD)" ]; then
        echo "$fork"
    else
        git rev-list -1 --first-parent --before="@$(($(git log -1 --format=%ct) - 24 * 3600))" HEAD | grep . || echo none
    fi
}

# Prints the changed paths, the latest first. Without a known base, everything counts as changed.
changed_paths() {
    git diff --name-only --no-renames HEAD
    git ls-files --others --exclude-standard
    git log --format= --name-only --no-renames "$(landing_base)..HEAD" -- 2> /dev/null || echo pom.xml
}

# Reads the changed paths. Prints the name and the minutes of each job that they call for, the latest change first.
jobs_of_changes() {
    local changed name minutes paths position
    changed=$(cat)
    tail -n +2 <<< "$JOBS" | while read -r name minutes paths; do
        if position=$(grep -Enm 1 "^($paths)(/|$)" <<< "$changed"); then
            echo "${position%%:*} $name $minutes"
        elif grep -Eq "^($COMMON_PATHS)(/|$)" <<< "$changed"; then
            echo "$(($(wc -l <<< "$changed") + 1)) $name $minutes"
        fi
    done | sort -s -n -k 1,1 | cut -d ' ' -f 2-
}

# Reads the changed paths. Prints the gate, the jobs that they call for and that fit, and the job whose turn it is.
jobs_of_landing() { # the number of commits
    local rows gate turn name minutes left=$LANDING_MINUTES
    mapfile -t rows <<< "$JOBS"
    read -r gate minutes _ <<< "${rows[0]}"
    left=$((left - minutes))
    read -r turn minutes _ <<< "${rows[1 + $1 % (${#rows[@]} - 1)]}"
    left=$((left - minutes))
    echo "$gate"
    jobs_of_changes | while read -r name minutes; do
        if [ "$name" = "$turn" ]; then
            continue
        elif ((minutes > left)); then
            echo "no time for $name in this landing; to run it: .ci/run $name" >&2
        else
            left=$((left - minutes))
            echo "$name"
        fi
    done
    echo "$turn"
}
