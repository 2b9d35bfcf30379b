// Reads the Markdown pages of the documentation, with their code blocks and links.
import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = path.resolve(fileURLToPath(import.meta.url), '../../..')

const FENCE = /^( *)(`{3,}|~{3,}) *(\S*)(.*)\n([^]*?)^ *\2 *$/gm
const ATTRIBUTE = /([^\s=]+)(?:="([^"]*)"|=(\S+))?/g

/** Returns a file's text. A page's comments, which hold the text for releases, are replaced by blank lines. */
export const read = file => fs.readFileSync(path.resolve(root, file), 'utf8')
  .replace(/^<!--[^]*?-->$/gm, comment => file.endsWith('.md') ? comment.replace(/.+/g, '') : comment)

/** Returns the files below a directory whose names end with the suffix, without hidden and built ones. */
export function filesBelow(directory, suffix) {
  return fs.readdirSync(path.resolve(root, directory), { withFileTypes: true })
    .filter(entry => !/^(\..*|target|build|runs|node_modules)$/.test(entry.name))
    .flatMap(entry => {
      const file = path.join(directory, entry.name)
      return entry.isDirectory() ? filesBelow(file, suffix) : file.endsWith(suffix) ? [file] : []
    })
    .sort()
}

/** Returns the pages of the site. */
export const allPages = () => ['README.md', ...filesBelow('docs', '.md').filter(page => !page.startsWith('docs/site/'))]

/** Returns the code blocks of a page. Their attributes are the words that follow the language. */
export function blocksOf(page) {
  const markdown = read(page)
  return [...markdown.matchAll(FENCE)].map(({ 1: indent, 3: language, 4: words, 5: text, index }) => ({
    place: `${page}:${markdown.slice(0, index).split('\n').length}`,
    language: language || 'text',
    text: text.replace(new RegExp(`^${indent}`, 'gm'), ''),
    attributes: Object.fromEntries([...words.matchAll(ATTRIBUTE)].map(word => [word[1], word[2] ?? word[3] ?? true])),
  }))
}

export const proseOf = page => read(page).replace(FENCE, '')

/** Returns the anchor that GitHub gives to a heading. The site uses the same. */
export const anchorOf = heading => heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-')

/** Returns the links of a page into the repository. */
export function linksOf(page) {
  return [...proseOf(page).replace(/`[^`]*`/g, '').matchAll(/\]\((?![a-z]+:)(([^)#\s]*)(?:#([^)\s]*))?)\)/g)]
    .map(([, text, file, anchor]) => ({ text, file: file ? path.join(path.dirname(page), file) : page, anchor }))
}

/** Returns the links of a page whose file or heading does not exist. */
export function brokenLinksOf(page) {
  const anchors = file => [...proseOf(file).matchAll(/^#+ (.*)/gm)].map(heading => anchorOf(heading[1]))
  return linksOf(page).filter(({ file, anchor }) => !fs.existsSync(path.resolve(root, file))
    || anchor && file.endsWith('.md') && !anchors(file).includes(anchor))
}
