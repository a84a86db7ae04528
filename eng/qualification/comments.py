"""Removes the comments of a file, so that two versions of it can be compared. What might not be a comment stays."""
import ast
import re
from pathlib import PurePosixPath

from . import csharp

SHELL_SHEBANG = re.compile(r"#!.*[/ ](ba|da)?sh\b")

# After such a line of shell, no quotation is open.
CLOSED_LINE = re.compile(r"""([^'"`\\#]|\\.|'[^']*'|"([^"`\\]|\\.)*"|(?<=\S)#)*(\\|(?<!\S)#.*)?""")
HERE_DOCUMENT = re.compile(r"(?<!<)<<(?!<)")
PRINTS_ITS_HEAD = re.compile(r'\b(sed|grep|head|awk)\b.*"\$0"')

XML_COMMENT = re.compile(r"<!--.*?-->", re.S)
RAZOR_COMMENT = re.compile(r"@\*((?!\*@).)*\*@")

# White space or the marks of a comment can be content in these parts of a Razor file.
RAZOR_LITERAL = re.compile(r'"""|@\$?"|<pre\b|<textarea\b|/\*')


def without_comments(path: str, text: str) -> str:
    suffix = PurePosixPath(path).suffix
    if suffix == ".cs":
        return csharp.without_comments(text)
    if suffix == ".razor":
        return _razor(text)
    if suffix in (".csproj", ".proj", ".props", ".targets"):
        return _project(text)
    if suffix == ".py":
        return _python(text)
    if suffix == ".sh" or SHELL_SHEBANG.match(text):
        return _shell(text)
    if suffix == ".service" or (suffix == ".conf" and PurePosixPath(path).parent.name == "systemd"):
        return _unit(text)
    return text


def _razor(text: str) -> str:
    if RAZOR_LITERAL.search(text):
        return text
    markup, mark, code = text.partition("\n@code {\n")
    lines = [line for line in markup.split("\n") if not RAZOR_COMMENT.fullmatch(line.strip())]
    lines.append(mark)
    lines += [line for line in code.split("\n") if not line.lstrip().startswith("//")]
    return "\n".join(line for line in lines if line.strip())


def _project(text: str) -> str:
    if "<![CDATA[" in text:
        return text
    lines = XML_COMMENT.sub("", text).split("\n")
    return "\n".join(line.rstrip() for line in lines if line.strip())


def _python(text: str) -> str:
    """A docstring stays, because scripts print it as their help."""
    shebang = text.partition("\n")[0] if text.startswith("#!") else ""
    try:
        return shebang + ast.dump(ast.parse(text))
    except (SyntaxError, ValueError):
        return text


def _shell(text: str) -> str:
    """Removes whole lines only, and none after a line that may begin a text of several lines."""
    lines = text.split("\n")
    head = 1 if text.startswith("#!") else 0
    if PRINTS_ITS_HEAD.search(text):
        head = next((number for number, line in enumerate(lines) if not line.startswith("#")), len(lines))

    kept = lines[:head]
    is_continued = False
    for number, line in enumerate(lines[head:], start=head):
        if not is_continued and _is_blank_or_comment(line, "#"):
            continue
        if _may_begin_text(line):
            return "\n".join(kept + lines[number:])
        kept.append(line)
        is_continued = line.endswith("\\")
    return "\n".join(kept)


def _may_begin_text(line: str) -> bool:
    # Inside "$(...)" and $'...', quotes follow other rules than the pattern knows.
    has_open_substitution = "$(" in line and line.count("(") != line.count(")")
    if has_open_substitution or "\\'" in line:
        return True
    return bool(HERE_DOCUMENT.search(line)) or not CLOSED_LINE.fullmatch(line)


def _unit(text: str) -> str:
    """Versions of systemd differ in how they read comments in and around a continued line, so those stay."""
    kept = []
    is_continued = False
    for line in text.split("\n"):
        continues = line.endswith("\\")
        if is_continued or continues or not _is_blank_or_comment(line, "#;"):
            kept.append(line)
        is_continued = continues
    return "\n".join(kept)


def _is_blank_or_comment(line: str, marks: str) -> bool:
    content = line.lstrip(" \t")
    return not content or content[0] in marks
