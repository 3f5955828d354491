printf '%s\n' shop reports monitoring > violations.txt
