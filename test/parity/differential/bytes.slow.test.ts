import { expect, test } from 'vitest'
import { Random } from '../../../main/kernel/random.ts'
import { busybox, dash, differences, gnu, gnuUtf8, rounds, seed, type Case, type System } from './systems.ts'

/** Text tools and shells on files with real-world encodings and line endings. */

const words = ['name', 'port=1', 'a:b', 'café', 'É', 'naïve', '12', '3', 'x y', 'a\tb', ' lead', '5€', '\u00a0', '']
const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  utf8: (text) => Buffer.from(text),
  bom: (text) => Buffer.from(`\ufeff${text}`),
  windows1252: (text) => Buffer.from(text.replaceAll('€', '\x80'), 'latin1'),
  truncated: (text) => Buffer.from(`${text}€`).subarray(0, -1),
  utf16: (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
}

function fileOf(random: Random, encoding: string): string {
  const end = random.pick(['\n', '\n', '\r\n', '\r'])
  const line = (): string => Array.from({ length: 1 + random.below(3) }, () => random.pick(words)).join(' ')
  const text = Array.from({ length: 1 + random.below(5) }, line).join(end) + random.pick([end, end, ''])
  return encodings[encoding]!(text).toString('latin1')
}

const lines = (text: string): string[] => text.trim().split('\n')

/** Commands that work on any bytes, including NUL. */
const anyBytes = lines(String.raw`
cat a b
cat -v a
cat -A a
head -n 2 a
head -c 7 a
tail -n 2 a
tail -n +2 a
tail -c 5 a
tee c <a
cp a c; mv b d
tr -d '\r' <a
tr '\r' '\n' <a
tr '\351' e <a
tr -cd '\11\12\40-\176' <a
base64 a | base64 -d
gzip -c a | gunzip
tar cf - a | (mkdir d; cd d; tar xf -; cat a)
wc -c <a; wc -l <a
md5sum a
od -c a
dd if=a bs=3 count=4 2>/dev/null
cmp -s a b
`)

const text = lines(String.raw`
cat -n a
tac a
sort a b
sort -r a
sort -u a b
sort -f a
sort -n a
sort -k2 a
sort -t: -k2 a
sort -o a a
uniq a
sort a b | uniq -c
cut -c1-4 a
cut -b2- a
cut -d' ' -f2 a
cut -d: -f1 a
nl a
fold -w 5 a
fold -s -w 9 a
expand a
grep -a caf a
grep -av zzz a
grep -an port a b
grep name a
grep -v zzz a
grep -c "$(printf '\r')" a
grep -a "$(printf '\351')" a
grep -aFf b a
sed '' a
sed -n 2p a
sed p a
sed -i s/port=1/port=2/ a
sed -i.bak 1d a
sed 's/\r$//' a
sed 's/$/\r/' a
sed 's/\r/\n/g' a
sed 's/[\r\t]/_/g' a
sed 's/é/e/g' a
sed '$a end' a
sed '1r b' a
sed -n 'w c' a
awk 1 a
awk '{ print $2, NF }' a
awk '{ print length($0), substr($0, 2, 4) }' a
awk '{ print toupper($0) }' a
awk -F: '{ print $1 > "c" }' a
awk '{ printf "%-8s|%.3s\n", $1, $0 }' a
awk '{ sub(/\r$/, ""); print }' a
awk -v RS='\r' '{ print NR ": " $0 }' a
awk 'BEGIN { printf "%c\351\n", 233 }'
diff -q a b
xargs -0 printf '%s' <a
x=$(cat a); printf '%s\n' "$x"
x=$(cat a) sh -c 'echo "$x"' | od -c
for word in $(cat a); do printf '<%s>' "$word"; done
printf '\351\303\251\377%s\n' é
printf '%5s|%.2s|%c\n' é éé é
printf 'echo caf\351\n' >s; sh s; . ./s; sh <s
eval "cat <<'E'$(printf '\n%s' "$(cat a)"; printf '\nE')"
`)

/** Not for invalid bytes in a UTF-8 locale: there a real dot matches none, and bash's read may lose a line end. */
const byLocale = lines(String.raw`
grep -ac 'a.*$' a
while read -r one rest; do printf '%s|%s\n' "$rest" "$one"; done <a
while IFS= read -r line; do printf '[%s]\n' "$line"; done <a
sed 's/port=.*/port=2/' a
sed 's/^.//' a
sed 's/./&,/g' a
grep -ao 'caf.' a
`)

const gnuOnly = lines(String.raw`
split -l 2 a
xargs -n 1 echo <a
xargs -I{} echo [{}] <a
diff <(head -n 1 a) <(head -n 1 b)
unexpand -a a
sort a >c; join c c
paste a b
sed '1s/^\xEF\xBB\xBF//' a
sed 's/\xe9/e/g' a
sed -n l a | head -c 60
sed -z 's/\n/,/g' a
grep -I name a
grep -ab 3 a
head -n -1 a
{ head -n 1; echo --; cat; } <a
comm <(sort a) <(sort b)
mapfile -t l <a; printf '%s\n' "${'$'}{l[@]}"
cat <<<"$(<a)"
echo -e 'caf\xe9 \xc3\xa9' $'\xe9\303\251' | tee c
[ $'\xc3\xa9' = é ]
`)

function casesFor(system: System, random: Random): Case[] {
  const plain = ['utf8', 'bom', 'windows1252', 'truncated']
  const groups: (readonly [readonly string[], readonly string[]])[] = [
    [anyBytes, Object.keys(encodings)],
    [text, plain],
    [byLocale, system === gnuUtf8 ? ['utf8', 'bom'] : plain],
    [system.shell === 'bash' ? gnuOnly : [], plain],
    [system.shell === 'bash' ? ['grep a a', 'grep -a a a', 'sed s/a/b/ a', 'sort a'] : [], ['utf16']],
  ]
  return groups.flatMap(([scripts, kinds]) =>
    scripts
      .filter((script) => system !== dash || /printf|read/.test(script))
      .flatMap((script) =>
        Array.from({ length: rounds(2) }, () => {
          const encoding = random.pick(kinds)
          return { script, files: { a: fileOf(random, encoding), b: fileOf(random, encoding) } }
        }),
      ),
  )
}

test.each([gnu, gnuUtf8, dash, busybox])('$name: output and files have the same bytes', async (system) => {
  const found = await differences(system, casesFor(system, new Random(seed)))
  expect(found).toEqual([])
})

test('BusyBox: patch and dos2unix change only the intended bytes', async () => {
  const files = { a: '\xef\xbb\xbfcaf\xe9\r\none\r\n', b: '\xef\xbb\xbfcaf\xe9\r\ntwo\n' }
  const scripts = ['diff -u a b >p; patch a <p >/dev/null; rm p', 'dos2unix a; unix2dos b']
  expect(
    await differences(
      busybox,
      scripts.map((script) => ({ script, files })),
    ),
  ).toEqual([])
})

test.each([gnu, dash, busybox])('$name: a carriage return in a script is an ordinary character', async (system) => {
  const body = ['echo one', 'x=1', '# comment', 'echo "$x" two']
  const cases = ['\r\n', '\r'].map((end) => ({ script: `${system.shell} s`, files: { s: body.join(end) + end } }))
  expect(await differences(system, cases)).toEqual([])
})
