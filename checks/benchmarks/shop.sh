# shellcheck shell=sh disable=SC2154
# The Maven project of docs/guides/actors.md, from the checkout in $root. The benchmarks source this file.

# Installs the checkout into a Maven repository of its own, which links to the user's repository for everything else.
install_beside() { # directory
    mkdir -p "$1/dev"
    for group in "$HOME"/.m2/repository/* "$HOME"/.m2/repository/dev/*; do
        case $group in
            */repository/dev|*/repository/dev/heddle) ;;
            *) ln -s "$group" "$1/${group#"$HOME"/.m2/repository/}" ;;
        esac
    done
    (cd "$root" && MAVEN_OPTS="${MAVEN_OPTS:-} -Djansi.noreset=true" mvn -q -B -Dmaven.repo.local="$1" -DskipTests \
        -pl :heddle-maven-plugin,:heddle-pekko -am install) >&2
}

write_shop() { # directory
    # An older checkout has the guide under another name.
    guide=$(find "$root/docs" -maxdepth 2 -name actors.md -o -name getting-started.md)
    rm -rf "$1"
    mkdir -p "$1/src/main/java/com/example" "$1/src/test/java/com/example"
    (cd "$1" && awk -F '`' '/^## The first failure/ { exit } /^```/ { within = !within; next }
        within && file { print > file } !within && /^`(src|pom)/ { file = $2 }' "$guide")
}

# Fixes the bug of the shop in the current directory.
fix_shop() {
    sed -i.old 's/take -> left--/take -> left = Math.max(0, left - 1)/' src/main/java/com/example/Warehouse.java
}
