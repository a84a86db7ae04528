"""Compares versions of a file as the qualification does."""
import unittest

from .comments import without_comments

# The text of each literal holds the marks of a comment, or something that looks like its end.
CSHARP_LITERALS = [
    '"http://X"',
    '"/* X */"',
    r'"\" // X"',
    r'"\\" + "// X"',
    '"" + "// X"',
    r'@"\" + "// X"',
    '@"a "" \n// X\n"',
    '@""" // X"',
    """'"' + "// X" """,
    r"""'\'' + '"' + "// X" """,
    '"""\n" ""\n// X\n"""',
    '""""\n"""\n// X\n""""',
    '$"{a} // X"',
    '$"{{ // X"',
    '$"{{{a}}} // X"',
    '$"{Join("// X")}"',
    '$"{(a ? "b" : "}")} // X"',
    '''$"{Of('"')} // X"''',
    '''$"{time:hh'//X}"''',
    '$"{Of($"{Of("// X")}")}"',
    '$"{new { A = "}" }} // X"',
    '$"{a /* " */} // X"',
    '$@"{a}\\" + "// X"',
    '@$"{Of("")}""\n// X"',
    '$"""{Of("""// X""")}"""',
    '$$"""\n{ "a": {{Of("""// X""")}} }\n"""',
    '$$"""\n{ " \n// X\n"""',
]


class ComparisonTests(unittest.TestCase):
    def assert_same(self, path: str, old: str, new: str) -> None:
        self.assertEqual(without_comments(path, old), without_comments(path, new))

    def assert_counts(self, path: str, text: str) -> None:
        """Changing the X in the text must be a change."""
        self.assertNotEqual(without_comments(path, text), without_comments(path, text.replace("X", "Y")), text)

    def test_csharp_comments_and_line_breaks_do_not_count(self) -> None:
        self.assert_same(
            "a.cs", "int a = 1;\nint b;\n",
            '/// <summary>It\'s "a".</summary>\nint a = /* one\n" */\n    1; // one\n\nint b;\n// end')

    def test_csharp_code_counts(self) -> None:
        for text in ("int X; // a", "/* a */ int X; /* b */", "// a\rint X;", "// a\u2028int X;", "a = b / X / c;"):
            self.assert_counts("a.cs", text)

    def test_a_csharp_comment_separates_words(self) -> None:
        self.assertEqual("int a", without_comments("a.cs", "int/**/a"))

    def test_each_kind_of_csharp_literal_is_kept_and_its_end_is_found(self) -> None:
        for literal in CSHARP_LITERALS:
            with self.subTest(literal):
                code = f"a = {literal.strip()};"
                self.assertEqual(code, without_comments("a.cs", f"{code} // b"))

    def test_white_space_in_a_csharp_literal_counts(self) -> None:
        self.assertEqual('a = "  ";', without_comments("a.cs", 'a  = "  ";'))

    def test_a_csharp_directive_ends_with_its_line(self) -> None:
        self.assertEqual('#region "a\nint b;', without_comments("a.cs", '#region "a\nint b; // c'))

    def test_csharp_that_cannot_be_followed_counts_as_a_whole(self) -> None:
        for text in ("#if A\n/*\n#endif\nint X; /* */", '// X\na = "b', '// X\na = $"{b'):
            self.assert_counts("a.cs", text)

    def test_razor_comments_do_not_count(self) -> None:
        self.assert_same("a.razor", "<p/>\n@code {\n  int a;\n}\n", "@* a *@\n<p/>\n@code {\n  /// b\n  int a;\n}\n")

    def test_razor_content_counts(self) -> None:
        for text in ("// X\n", "@* a *@ X @* b *@\n", '<p/>\n@code {\na = """\n// X\n""";\n}'):
            self.assert_counts("a.razor", text)

    def test_shell_comments_do_not_count(self) -> None:
        self.assert_same(
            "agent", '#!/bin/sh\ncd "$(dirname "$0")" # it\'s here\necho $#\n',
            '#!/bin/sh\n# It\'s a.\ncd "$(dirname "$0")" # it\'s here\n\n    # b\necho $#\n')

    def test_shell_text_that_looks_like_a_comment_counts(self) -> None:
        for text in (
                "#!/bin/X\n", "cat <<END\n# X\nEND\n", "awk '\n# X\n'\n", 'echo "a\n# X\n"\n', "echo a\\\n#X\n",
                'a="$(echo "\n# X\n")"\n', "echo $'a\\'\n# X\n'\n", "echo `\n#X`\n", "echo a#'\n# X\n'\n",
                "#!/bin/sh\n# Usage: X\nsed -n '2s/^# //p' \"$0\"\n"):
            self.assert_counts("a.sh", text)

    def test_comments_of_units_do_not_count_outside_continued_lines(self) -> None:
        self.assert_same("a.service", "[Service]\nType=a\n", "# a\n[Service]\n\n; b\nType=a\n")
        for text in ("ExecStart=a # X\n", "ExecStart=a \\\n# X\n", "# X \\\nType=a\n"):
            self.assert_counts("a.service", text)

    def test_comments_of_projects_do_not_count(self) -> None:
        self.assert_same("a.csproj", "<a>\n  <b/>\n</a>\n", "<a>\n  <!--\n  c\n  -->\n  <b/> <!-- d -->\n</a>\n")
        for text in ("<!-- a --><X/><!-- b -->", "<a><![CDATA[<!-- X -->]]></a>"):
            self.assert_counts("a.targets", text)

    def test_python_comments_do_not_count(self) -> None:
        self.assert_same("a.py", "a = 1\n", "# b\na = 1  # c\n")
        for text in ('"""\n# X\n"""', "#!/bin/X\na = 1", "( # X"):
            self.assert_counts("a.py", text)

    def test_everything_counts_in_another_kind_of_file(self) -> None:
        for path in ("site.js", "default/mainstay", "sysusers/mainstay.conf"):
            self.assert_counts(path, "# X\n")
            self.assert_counts(path, "// X\n")
