echo reports > violations.txt
echo monitoring > violations.txt
