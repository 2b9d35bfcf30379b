# shellcheck shell=bash
# Reads and writes Maven repositories for the scripts beside this file. A repository is a directory or a URL.

fail() {
    printf 'release: %s\n' "$1" >&2
    exit 2
}

is_url() { [[ $1 == http://* || $1 == https://* ]]; }

# Runs curl with RELEASE_CREDENTIALS, if they are set. They are no argument, because other users can list arguments.
request() { # the scheme of the authorization, arguments of curl
    local header=
    [ -z "${RELEASE_CREDENTIALS:-}" ] ||
        header="Authorization: $1 $(printf %s "$RELEASE_CREDENTIALS" | base64 | tr -d '\n')"
    curl --silent --show-error --location --header @<(printf '%s\n' "$header") "${@:2}"
}

# Returns 1 if the repository lacks the file. Any other error ends the script.
download() { # repository, path, local file
    if is_url "$1"; then
        local status
        status=$(request Basic --output "$3" --write-out '%{http_code}' "${1%/}/$2") || fail "cannot reach $1"
        [ "$status" != 404 ] || return 1
        [ "$status" = 200 ] || fail "cannot read ${1%/}/$2: HTTP status $status"
    else
        [ -e "$1/$2" ] || return 1
        cp "$1/$2" "$3" || fail "cannot read $1/$2"
    fi
}

upload() { # repository, path, local file
    if is_url "$1"; then
        request Basic --fail --output /dev/null --upload-file "$3" "${1%/}/$2" || fail "cannot write ${1%/}/$2"
    else
        mkdir -p "$1/${2%/*}"
        cp "$3" "$1/$2"
    fi
}

# Prints the published versions of an artifact.
versions() { # repository, the artifact's directory
    if download "$1" "$2/maven-metadata.xml" "${work:?}/versions.xml"; then
        tr '<' '\n' < "$work/versions.xml" | sed -n 's/^version>//p'
    fi
}

# Sorts versions, so that 1.0.0-RC1 comes before 1.0.0.
sort_versions() { sed '/^$/d; s/-/~/' | sort -V -u | tr '~' -; }

# Copies a tool into the directory $work, from the repositories that the user's Maven knows.
fetch_tool() { # coordinates
    (cd "$work" && mvn -B -q -Dstyle.color=never org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
        -Dartifact="$1" -DoutputDirectory=. > fetch.log 2>&1) || fail "cannot fetch $1: $(head -n 3 "$work/fetch.log")"
}
