# Points the shell at the lab, after the user's profile.
$env:KUBECONFIG = $env:ORRERY_KUBECONFIG
$env:ORRERY_HOME = $env:ORRERY_APP_HOME
$env:PATH = $env:ORRERY_BIN + [IO.Path]::PathSeparator + $env:PATH
# Any of these could send a command to another cluster.
Remove-Item Env:HELM_KUBE*, Alias:kubectl, Alias:helm, Function:kubectl, Function:helm -Force -ErrorAction Ignore
# From 7.4 on, these scripts pass arguments as PowerShell does to an .exe. Before that, the .cmd shims come closest.
if ($IsWindows -and $PSVersionTable.PSVersion -ge '7.4' -and $PSNativeCommandArgumentPassing -ne 'Legacy' -and
    (Get-ExecutionPolicy) -in 'RemoteSigned', 'Unrestricted', 'Bypass' -and
    # Scripts on a share, or from a downloaded archive, count as remote and would be refused.
    $env:ORRERY_STARTUP -notlike '\\*' -and -not [IO.File]::Exists("${env:ORRERY_STARTUP}:Zone.Identifier")) {
  Get-ChildItem -LiteralPath "$env:ORRERY_STARTUP/../powershell/commands" |
    ForEach-Object { Set-Alias $_.BaseName $_.FullName -Scope Global -Force }
}
Set-Alias k kubectl -Scope Global -Force

$global:OrreryUserPrompt = $function:prompt
function global:prompt { '[this computer] ' + (& $global:OrreryUserPrompt) }
if (Get-Module PSReadLine) { Set-PSReadLineOption -HistorySaveStyle SaveNothing }
