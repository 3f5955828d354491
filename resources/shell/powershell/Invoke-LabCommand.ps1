# Runs one of the lab's commands with the arguments that a native program would get. Through a .cmd file they would
# lose their quotes, and cmd.exe would act on & | < > and %, so they travel in a variable instead.
using namespace System.Management.Automation.Language
param([Management.Automation.InvocationInfo] $Invocation, [object[]] $Values, [object[]] $Piped)
# The user's session may be strict; this script reads properties that only some nodes of the tree have.
Set-StrictMode -Off

function Get-Words([Ast] $Syntax, $Value) {
  if ($Syntax -is [ArrayLiteralAst]) {
    $at = 0
    @(foreach ($item in $Syntax.Elements) { Get-Words $item $Value[$at++] }) -join ','
  }
  elseif ($Syntax -is [ConstantExpressionAst] -and $Value -isnot [string]) { $Syntax.Extent.Text }
  else { foreach ($item in $Value) { if ($null -ne $item) { "$item" } } }
}

# A script's $args lack the first `--`, have `-a:b` and `a,b` taken apart, and 007 turned into 7. The syntax tree
# tells what was typed.
$tree = [Parser]::ParseInput($Invocation.Statement, [ref] $null, [ref] $null)
$elements = @($tree.Find({ $args[0] -is [CommandAst] }, $false).CommandElements | Select-Object -Skip 1)
$dashes = $elements.Where({ $_ -is [CommandParameterAst] -and $_.Extent.Text -eq '--' }, 'First')[0]
$counts = @($elements.ForEach({ ($_ -eq $dashes -or $_.Splatted) ? 0 : ($_.Argument ? 2 : 1) }))
$splatted = $Values.Count - ($counts | Measure-Object -Sum).Sum
$words = [Collections.Generic.List[string]]::new()
$next = 0
for ($index = 0; $index -lt $elements.Count; $index++) {
  $element = $elements[$index]
  $count = $counts[$index]
  if ($element.Splatted) { $count, $splatted = $splatted, 0 }
  if ($element -eq $dashes) { $words.Add('--') }
  elseif ($element.Argument) {
    $typed = @(Get-Words $element.Argument $Values[$next + 1])
    $attached = $element.Argument.Extent.StartOffset -eq $element.Extent.StartOffset + $Values[$next].Length
    if ($attached) { foreach ($word in $typed) { $words.Add($Values[$next] + $word) } }
    else { $words.AddRange([string[]] (@($Values[$next]) + $typed)) }
  }
  else {
    for ($at = $next; $at -lt $next + $count; $at++) { $words.AddRange([string[]] @(Get-Words $element $Values[$at])) }
  }
  $next += $count
}

$name = [IO.Path]::GetFileNameWithoutExtension($Invocation.MyCommand.Name)
$encoding = [Console]::OutputEncoding
$outer = $env:ORRERY_COMMAND
try {
  [Console]::OutputEncoding = [Text.UTF8Encoding]::new()
  $env:ORRERY_COMMAND = ConvertTo-Json -Compress -EscapeHandling EscapeNonAscii (@($name) + $words)
  # PowerShell does not wait for Orrery.exe, a GUI program; cmd.exe does.
  $runner = Join-Path $PSScriptRoot run.cmd
  if ($Invocation.ExpectingInput) { $Piped | & $runner } else { & $runner }
  # ssh-dispatch.ts: the host is not a node of the lab.
  if ($name -eq 'ssh' -and $LASTEXITCODE -eq 256) {
    if ($Invocation.ExpectingInput) { $Piped | ssh.exe $words } else { ssh.exe $words }
  }
} finally {
  $env:ORRERY_COMMAND = $outer
  [Console]::OutputEncoding = $encoding
}
