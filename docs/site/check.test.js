import assert from 'node:assert'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import test from 'node:test'
import { root } from './pages.js'

const block = (info, text) => `~~~${info}\n${text}\n~~~`

/** Mistakes in a page, each with the complaint that it must cause. */
const MISTAKES = [
  ['[a](missing.md)', "broken link 'missing.md'"],
  ['[a](#missing)', "broken link '#missing'"],
  ['`heddle fuzz --missing`', 'no option --missing'],
  [block('java', 'scenario.missing();'), 'method missing()'],
  [block('sh', 'exit 3'), 'exit code 3 instead of 0'],
  [block('sh exit=1', 'false\ntrue'), 'instead of 1'],
  [block('sh in=missing', 'true'), 'cannot run the block in'],
  [block('text output', 'unsaid'), "'unsaid' is not in the output"],
  [block('scala from=pom.xml', 'val x'), "'val x' is not in pom.xml"],
  [block('bash', 'true'), 'nothing checks this bash block'],
  [block('', 'mvn verify'), 'code in a block of text'],
  [block('sh skip', 'true'), 'needs a reason'],
  [block('sh fast', 'true'), "unknown attribute 'fast'"],
  [block('text file=docs/site/new', ''), 'would change the checkout'],
]

test('the check notices each kind of mistake', context => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'heddle-page-'))
  context.after(() => fs.rmSync(directory, { recursive: true }))
  const page = path.join(directory, 'page.md')
  fs.writeFileSync(page, MISTAKES.map(([markdown]) => markdown).join('\n\n'))

  const { status, stdout } = spawnSync(path.join(root, 'docs/site/check.js'), [page], { encoding: 'utf8' })

  assert.equal(status, 1)
  MISTAKES.forEach(([, complaint]) => assert.ok(stdout.includes(complaint), `${complaint}\n${stdout}`))
})
