/**
 * Each line is `names: summary`, followed by `: synopsis` for a command without `--help`. For the others, man runs
 * `--help`.
 */
const index = String.raw`
aa-status apparmor_status: list loaded AppArmor profiles
apparmor_parser: load or remove AppArmor profiles
apt apt-get apt-cache: install and list packages
apt-mark: keep packages at their version: hold|unhold|showhold [PACKAGE...]
arp: show the ARP table: [-n]
awk: scan and process text: [-F SEPARATOR] [-v NAME=VALUE] PROGRAM|-f FILE [FILE...]
base64: encode or decode base64
basename: strip the directory from a path
bash sh dash: command interpreter: [-eux] [-c COMMAND | FILE] [ARGUMENT...]
cat: print and join files
chmod: change file permissions
chown: change file owners
clear reset: clear the terminal:
cloud-provider-kind: enable this lab's load balancers and Gateways
cmp: compare two files byte by byte
code: open files in the window's editor
colordiff: compare files, in colour: [DIFF OPTIONS] FILE FILE
column: arrange text in columns
comm: compare two sorted files
conntrack: show tracked connections: -L|-C
containerd: container runtime, started by systemd: --version | config default
cp: copy files
crictl: inspect containers through the CRI
ctr: containerd's own client: [-n NAMESPACE] containers|images|namespaces|tasks list | images import FILE
curl: transfer a URL
cut: select fields or characters of lines
date: print the date and time
dd: copy blocks of data: [if=FILE] [of=FILE] [bs=SIZE] [count=N]
df: show free disk space
diff: compare files line by line
dig: query DNS: [@SERVER] NAME [TYPE] [+short] [+search] | -x ADDRESS
dirname: strip the last part from a path
docker podman: build and run images
dpkg: list installed packages: -l|-s [PACKAGE...]
du: show the disk space that files use
echo: print a line: [-neE] [TEXT...]
env: run a command with other variables
envsubst: fill environment variables into text
etcdctl: etcd client
etcdutl: work on etcd's files
expr: evaluate an expression: EXPRESSION
fallocate: reserve space for a file
find: search for files: [PATH...] [-name PATTERN] [-type f|d|l] [-maxdepth N] [-exec COMMAND {} \;]
fold: wrap lines
free: show memory use
getent: look up hosts, users and groups: hosts|passwd|group [KEY]
git: clone a repository
gpg: convert a repository key for apt
grep egrep fgrep: print lines that match a pattern
groupadd: create a group
groups: print a user's groups: [USER]
gzip gunzip: compress or expand files
head: print the start of files
hexdump: print bytes in hexadecimal
helm: install and manage charts
host: query DNS: NAME [SERVER]
hostname: show the host's name or addresses
hostnamectl: show or set the host's name
id: print user and group IDs
ifconfig: show network interfaces:
install: copy files and set their permissions
ip: show addresses, routes and network namespaces
iptables: list packet rules: [-t nat|filter] -L|-S [CHAIN]
iptables-save: print all packet rules: [-t nat|filter]
ipvsadm: list IPVS services: -Ln
join: join the lines of two sorted files on a field: FILE1 FILE2
journalctl: show the logs of services
jq: process JSON
kill: send a signal to processes: [-SIGNAL] PID...
killall: send a signal to processes by name: [-SIGNAL] NAME...
kind: apply kind's commands to this lab
kubeadm: set up, join and upgrade nodes
kubectl k: control a Kubernetes cluster
kubectx: list, switch, rename or delete kubeconfig contexts
kubelet: node agent, started by systemd: --version
kubens: list the namespaces, or switch to one
kustomize: build manifests from a kustomization
less more: view text page by page
ln: make links
losetup: set up loop devices
ls: list directories
lscpu: describe the processors:
lsmod: list kernel modules:
lsns: list namespaces
lsof: list open sockets
man: show a command's manual
md5sum sha1sum sha256sum sha512sum: compute or check checksums
minikube: apply minikube's commands to this lab
mkdir: make directories
mkfifo: make named pipes
mkfs mkfs.ext4 mkfs.xfs: make a file system
mknod: make device files
mkswap: prepare a swap file
mktemp: make a temporary file or directory
modprobe: load a kernel module: MODULE
mongosh: MongoDB shell: [URL] [--eval SCRIPT]
mount: mount a file system, or list mounts
mv: move or rename files
nano: text editor: [FILE]
nc: open or accept TCP and UDP connections
netstat: show sockets
nft: list nftables rules: list ruleset
nice: run a command at another priority
nl: number lines: [FILE...]
nohup: run a command that ignores hangups: COMMAND [ARGUMENT...]
nproc: print the number of processors:
nsenter: run a program in another process's namespaces
nslookup: query DNS: [-type=TYPE] NAME [SERVER]
od: print bytes in octal and other forms
openssl: work with keys and certificates: genrsa|genpkey|req|x509|verify|s_client|rand|base64|dgst [OPTION...]
orrery-debug: hold, step or delay a control loop
orrery-grade: compare a lesson's cluster with its start
packet-trace: follow a packet through the cluster: [-u] [--from NAMESPACE/POD] HOST PORT
paste: join lines of files
perl: run simple Perl one-liners: -e PROGRAM
pgrep pkill: find or signal processes by name: [-f] [-x] PATTERN
pidof: print the PIDs of a program: NAME...
ping: test whether a host answers
poweroff reboot: stop or restart the node
printenv: print environment variables: [NAME...]
printf: print formatted text: FORMAT [ARGUMENT...]
ps: list processes: [aux | -ef] [-o COLUMNS] [-p PID]
pstree: show processes as a tree:
pwd: print the working directory:
python3: Python interpreter: [-c CODE | -m MODULE | FILE] [ARGUMENT...]
readlink realpath: resolve links
rev: reverse each line: [FILE...]
rm: remove files
rmdir: remove empty directories
route: show routes: [-n]
scp: copy files between nodes
sed: edit a stream of text
seq: print a sequence of numbers
service: control a service: NAME start|stop|restart|status
shuf: shuffle lines
shutdown: stop or restart the node: [-h|-r] [now|+MINUTES] | -c
sleep: wait: SECONDS
sort: sort lines
split: split a file
ss: show sockets
ssh: log in to another node: [-t] [USER@]HOST [COMMAND...]
ssh-copy-id: add your public key to another machine
ssh-keygen: make SSH keys
stat: show a file's details
strings: print the text in a binary file
su: start a root shell
sudo: run a command as root
swapon swapoff: turn swap on or off
sysctl: read or set kernel parameters
systemctl: control services
systemd-notify: tell systemd that a service is ready
tac: print lines in reverse order: [FILE...]
tail: print the end of files
tar: pack or unpack archives
tcpdump: print handshakes, resets and DNS: [-n] [-i INTERFACE] [-c COUNT] [FILTER]
tee: copy input to files and output
telnet: open a TCP connection: HOST [PORT]
test [: test files, strings and numbers: EXPRESSION
time: measure a command: COMMAND [ARGUMENT...]
timeout: run a command with a time limit
top: show the busiest processes: [-b] [-n COUNT]
touch: make files or update their times
tr: replace or delete characters
traceroute: show the path to a host: HOST
tree: list directories as a tree
true false: succeed or fail:
truncate: set the size of files
umount: unmount a file system
uname: describe the system
uniq: drop repeated lines
uptime: show how long the node has run:
useradd: create a user, such as one for a service
uuidgen: print a new UUID
vim vi view: text editor: [FILE]
watch: repeat a command
wc: count lines, words and bytes
wget: download a URL
which: find a command
whoami: print the user's name
xargs: build commands from input
xxd: make or reverse a hex dump
yes: repeat a line: [TEXT]
yq: process YAML
`

export interface ManualEntry {
  readonly summary: string
  readonly synopsis: string | undefined
}

export const manualIndex: ReadonlyMap<string, ManualEntry> = new Map(
  index
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [names = '', summary = '', synopsis] = line.split(/: ?/)
      return names.split(' ').map((name) => [name, { summary, synopsis }] as const)
    }),
)
