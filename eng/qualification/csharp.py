"""Finds the comments of C#, which requires finding the end of every kind of literal."""
import re

COMMENT = r"(?P<comment>//[^\r\n\x85\u2028\u2029]*|/\*.*?\*/)"
CHARACTER = r"'(?:\\.|[^'\\\n])+'"
OPENING = r'(?P<prefix>\$+@?|@\$?|)(?P<quotes>"+)'

IN_CODE = re.compile(rf"{COMMENT}|{CHARACTER}|{OPENING}|#[^\n]*\n?", re.S)
IN_HOLE = re.compile(rf"{COMMENT}|{CHARACTER}|{OPENING}|[][(){{}}:]", re.S)
SPACE = re.compile(r"[ \t\r\n]+")

# The compiler does not look for literals in the lines that a condition leaves out.
CONDITION = re.compile(r"^\s*#\s*if\b", re.M)


class Unterminated(Exception):
    """A literal has no end."""


def without_comments(text: str) -> str:
    """Returns the code with one space for each run of comments and white space. Literals stay as they are."""
    if CONDITION.search(text):
        return text
    try:
        return _join_code_and_literals(text)
    except Unterminated:
        return text


def _join_code_and_literals(text: str) -> str:
    pieces = []
    code = ""
    position = 0
    while token := IN_CODE.search(text, position):
        code += text[position:token.start()]
        position = _end_of(token, text)
        if token["comment"]:
            code += " "
            continue
        pieces += [SPACE.sub(" ", code), text[token.start():position]]
        code = ""
    pieces.append(SPACE.sub(" ", code + text[position:]))
    return "".join(pieces).strip(" ")


def _end_of(token: re.Match[str], text: str) -> int:
    if not token["quotes"]:
        return token.end()
    dollars = token["prefix"].count("$")
    is_verbatim = "@" in token["prefix"]
    if len(token["quotes"]) >= 3 and not is_verbatim:
        position = token.end()
        marks = f"(?P<end>{token['quotes']})"
        hole = r"(?P<hole>\{{%d,})" % dollars
    else:
        position = token.start("quotes") + 1
        escape = '""' if is_verbatim else r"\\."
        marks = f'{escape}|(?P<end>")'
        hole = r"\{\{|(?P<hole>\{)"

    pattern = re.compile(f"{marks}|{hole}" if dollars else marks)
    while mark := pattern.search(text, position):
        position = mark.end()
        if mark.lastgroup == "end":
            return position
        if mark.lastgroup == "hole":
            position = _end_of_hole(text, position)
    raise Unterminated


def _end_of_hole(text: str, position: int) -> int:
    """The expression in an interpolated string ends at its brace, or at the colon before its format."""
    depth = 0
    while token := IN_HOLE.search(text, position):
        position = _end_of(token, text)
        if depth == 0 and token[0] in ("}", ":"):
            return position
        if token[0] in ("(", "[", "{"):
            depth += 1
        if token[0] in (")", "]", "}"):
            depth -= 1
    raise Unterminated
