/** Each line is a builtin's synopsis, then two spaces, then what the builtin does. Some omit what is not simulated. */
const index = String.raw`
. filename [arguments]  run a file's commands in this shell
:  do nothing, and succeed
[ arg... ]  test files, strings and numbers
alias [-p] [name[=value] ... ]  give a command a short name, or list those names
bg [job_spec ...]  continue a stopped job in the background
break [n]  leave a loop
builtin [shell-builtin [arg ...]]  run a builtin, even if a function has its name
caller [expr]  print where the running function was called
cd [-L|[-P [-e]] [-@]] [dir]  change the working directory
command [-pVv] command [arg ...]  run a command without looking for a function, or say what a name means
complete [-o option] [-F function] [name ...]  choose how Tab completes a command
continue [n]  start the next round of a loop
declare [-aAfFgiIlnrtux] [name[=value] ...]  set variables and their attributes
dirs [-clpv] [+N] [-N]  list the directories that pushd has saved
disown [-h] [-ar] [jobspec ... | pid ...]  remove jobs from this shell's list
echo [-neE] [arg ...]  print a line
eval [arg ...]  run the arguments as a command line
exec [-cl] [-a name] [command [argument ...]] [redirection ...]  replace this shell with a command
exit [n]  end this shell
export [-fn] [name[=value] ...] or export -p  set variables, and pass them to the commands that follow
false  fail
fg [job_spec]  bring a job to the foreground
getopts optstring name [arg ...]  read a script's options
hash [-lr] [-p pathname] [-dt] [name ...]  remember where commands are
help [-dms] [pattern ...]  list the commands, or describe a builtin
history [-c] [n] or history -aw  list the earlier command lines
jobs [-lnprs] [jobspec ...]  list this shell's jobs
kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]  send a signal to processes
let arg [arg ...]  calculate with whole numbers
local [option] name[=value] ...  set variables that only a function sees
logout [n]  end a login shell
mapfile [-d delim] [-n count] [-O origin] [-s count] [-t] [-u fd] [array]  read lines into an array
popd [-n] [+N | -N]  go back to a directory that pushd has saved
printf [-v var] format [arguments]  print formatted text
pushd [-n] [+N | -N | dir]  save the working directory, and change it
pwd [-LP]  print the working directory
read [-ers] [-a array] [-d delim] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]  read a line into variables
readarray [-d delim] [-n count] [-O origin] [-s count] [-t] [-u fd] [array]  read lines into an array
readonly [-aAf] [name[=value] ...] or readonly -p  keep variables from changing
return [n]  leave a function
set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]  set this shell's options or arguments
shift [n]  drop a script's first arguments
shopt [-pqsu] [-o] [optname ...]  set or show bash's own options
source filename [arguments]  run a file's commands in this shell
test [expr]  test files, strings and numbers
times  print the CPU time that this shell has used
trap [-lp] [[arg] signal_spec ...]  run a command when a signal arrives
true  succeed
type [-afptP] name [name ...]  say what a command's name means
typeset [-aAfFgiIlnrtux] name[=value] ...  set variables and their attributes
ulimit [-SHabcdefiklmnpqrstuvxPRT] [limit]  set or show resource limits
umask [-p] [-S] [mode]  set or show the permissions that new files do not get
unalias [-a] name [name ...]  remove aliases
unset [-f] [-v] [-n] [name ...]  remove variables or functions
wait [-fn] [-p var] [id ...]  wait until jobs have ended
`

export interface BuiltinEntry {
  readonly synopsis: string
  readonly summary: string
}

/** The builtins of bash that are simulated. */
export const builtinIndex: ReadonlyMap<string, BuiltinEntry> = new Map(
  index
    .trim()
    .split('\n')
    .map((line) => {
      const [synopsis = '', summary = ''] = line.split('  ')
      return [synopsis.split(' ')[0]!, { synopsis, summary }]
    }),
)
