import { expect, test } from 'vitest'
import { markIndentedLines } from './indented-lines.ts'
import { markdownToHtml, trafficTarget } from './markdown.ts'
import { markUnbrokenWords } from './unbroken-words.ts'

test.each([
  ['Run `ls` or `cat <a>`{{exec}}.', [['exec', 'cat <a>']]],
  [
    '`a`{{execute T1}} `b`{{copy}} `c`{{}}',
    [
      ['exec', 'a'],
      ['copy', 'b'],
    ],
  ],
  ['```bash\na\n  b\n```{{exec interrupt}}\ntext\n```\nc\n```', [['interrupt', 'a\n  b']]],
  [
    '```\na\n```{{exec}}<!-- prints: b -->\ntext `c`{{copy}}',
    [
      ['exec', 'a'],
      ['copy', 'c'],
    ],
  ],
  [
    '> ```\n> a\n> ```{{copy}} Then run `b`{{exec}}.',
    [
      ['copy', 'a'],
      ['exec', 'b'],
    ],
  ],
  ['1. Step\n   ```\n   a\n   ```{{exec}}\n2. Next', [['exec', 'a']]],
  ['<details><summary>Tip</summary>\n\n```plain\na\n```{{copy}}\n\n</details>', [['copy', 'a']]],
  ['[Shop]({{TRAFFIC_HOST1_80}})', []],
])('parses the code actions of %j', (markdown, expected) => {
  const root = document.createElement('div')
  root.innerHTML = markdownToHtml(markdown)
  const buttons = [...root.querySelectorAll('button')]
  expect(buttons.map((button) => [button.dataset['action'], button.textContent])).toEqual(expected)
  expect(root.innerHTML).not.toContain('{{')
})

function parsed(markdown: string) {
  const root = document.createElement('div')
  root.innerHTML = markdownToHtml(markdown)
  return root
}

test.each([
  'Run kubectl logs <pod-name> -n <namespace>.',
  '<POD_NAME>\nis the name',
  'Use <your name> or <label>, then <path>.',
])('placeholders stay text: %j', (markdown) => {
  expect(parsed(markdown).textContent.trim()).toBe(markdown)
})

test('real tags are not mistaken for placeholders', () => {
  expect(parsed('a<br><span>b</span> <font color="red">c</font>').textContent.trim()).toBe('ab c')
})

test('inline code is copyable unless marked otherwise', () => {
  const copying = [...parsed('`a <b>` `c`{{}}').querySelectorAll('[data-action=copy]')]
  expect(copying.map((code) => code.textContent)).toEqual(['a <b>'])
})

test.each([
  ['[Shop]({{TRAFFIC_HOST2_30080}}/cart?a=1)', { host: 2, port: 30_080, path: '/cart?a=1' }],
  ['See {{TRAFFIC_HOST1_80}} now', { host: 1, port: 80, path: '/' }],
  ['<a href="{{TRAFFIC_HOST1_81}}">x</a>', { host: 1, port: 81, path: '/' }],
  ['[Ports]({{TRAFFIC_SELECTOR}})', { path: '/' }],
  ['[Docs](https://example.com/)', undefined],
])('parses the traffic target of %j', (markdown, target) => {
  expect(trafficTarget(parsed(markdown).querySelector('a')!.href)).toEqual(target)
})

test('in a command, a traffic variable names the node', () => {
  expect(parsed('`curl {{TRAFFIC_HOST2_80}}`{{exec}}').textContent.trim()).toBe('curl http://node01:80')
})

test('images do not load automatically', () => {
  const pictures = [...parsed('![a](./a.png) <IMG width="5" SRC="https://example.com/b.png">').querySelectorAll('img')]
  expect(pictures.map((picture) => [picture.getAttribute('src'), picture.dataset['source']])).toEqual([
    [null, './a.png'],
    [null, 'https://example.com/b.png'],
  ])
})

test('a command keeps its text, and may not break inside a flag or a name', () => {
  const root = document.createElement('div')
  root.innerHTML = markdownToHtml('`kubectl run my-pod  --image=<b>`{{exec}}')
  markUnbrokenWords(root)
  expect(root.querySelector('button')!.textContent).toBe('kubectl run my-pod  --image=<b>')
  expect([...root.querySelectorAll('.word')].map((word) => word.textContent)).toEqual(['my-pod', '--image=<b>'])
})

test('a long path breaks only after a slash', () => {
  const root = document.createElement('div')
  root.innerHTML = '<code>ls /etc/kubernetes/manifests/kube-apiserver.yaml /root/</code>'
  markUnbrokenWords(root)
  expect(root.textContent).toBe('ls /etc/kubernetes/manifests/kube-apiserver.yaml /root/')
  expect([...root.querySelectorAll('.word')].map((word) => word.textContent)).toEqual([
    '/etc/',
    'kubernetes/',
    'manifests/',
    'kube-apiserver.yaml',
  ])
})

test('an indented line of a block keeps its text and its unbroken words, and knows its depth', () => {
  const yaml = 'spec:\n  ports:\n\n    - name: my-port\n   \nend'
  const root = document.createElement('div')
  root.innerHTML = markdownToHtml(`\`\`\`\n${yaml}\n\`\`\`{{copy}}`)
  markIndentedLines(root)
  markUnbrokenWords(root)
  expect(root.querySelector('button')!.textContent).toBe(yaml)
  const lines = [...root.querySelectorAll<HTMLElement>('.indented')]
  expect(lines.map((line) => [line.style.getPropertyValue('--columns'), line.textContent])).toEqual([
    ['2', 'ports:'],
    ['4', '- name: my-port'],
  ])
  expect([...root.querySelectorAll('.word')].map((word) => word.textContent)).toEqual(['-', 'my-port'])
})
