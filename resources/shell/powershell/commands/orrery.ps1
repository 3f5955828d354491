& "$PSScriptRoot/../Invoke-LabCommand.ps1" $MyInvocation $args @($input)
exit $LASTEXITCODE
