#!/usr/bin/env bash
# Reads the output of `swift build` and writes how far it is to standard error: one line that is
# redrawn every second on a terminal, else a new line every minute.
state="fetching packages"
next=60
while true; do
    if IFS= read -r -t 1 line; then
        if [[ $line =~ ^\[([0-9]+)/([0-9]+)\]\ (Compiling|Linking)\ ([^ ]+) ]]; then
            state="step ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}, ${BASH_REMATCH[4]}"
        fi
    elif [ $? -le 128 ]; then
        break
    fi
    printf -v text 'building, %d:%02d so far: %s' $((SECONDS / 60)) $((SECONDS % 60)) "$state"
    if [ -t 2 ]; then
        printf '\r\033[K%.79s' "$text" >&2
    elif [ "$SECONDS" -ge "$next" ]; then
        echo "$text" >&2
        next=$((SECONDS + 60))
    fi
done
if [ -t 2 ]; then printf '\r\033[K' >&2; fi
