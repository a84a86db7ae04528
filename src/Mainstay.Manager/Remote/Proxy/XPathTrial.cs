using System.Xml;
using System.Xml.Linq;
using System.Xml.XPath;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Reports;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>
/// Tries the XPath of a remote node with a limit on its steps. A short expression can take hours, and its evaluation cannot be cancelled.
/// </summary>
internal static class XPathTrial
{
    /// <summary>The answer to an XPath that has failed the trial.</summary>
    public static readonly Refused TooCostly = new(AnswerCodes.Usage, Message.Of(
        "remote-xpath-costly", "The XPath needs too much work for a remote node's request. Simplify it, or run the command on a member."));

    private const int StepsPerElementMax = 200;
    private const int ElementsMin = 1000;

    /// <summary>Whether the work stays in proportion to the document. An invalid XPath passes, and fails at its real use.</summary>
    public static bool IsAffordable(CibDocument cib, string xpath)
    {
        var elements = Math.Max(ElementsMin, cib.Xml.Descendants().Count());
        var budget = new Budget((long)elements * StepsPerElementMax);
        try
        {
            var result = new CountingNavigator(cib.Xml.CreateNavigator(), budget).Evaluate(xpath);
            while (result is XPathNodeIterator matches && matches.MoveNext()) budget.Spend(1);
        }
        catch (Exception error) when (error is XPathException or InvalidOperationException or ArgumentException)
        {
            return !budget.IsSpent;
        }

        return true;
    }

    private sealed class Budget(long steps)
    {
        private long _spent;

        public bool IsSpent => _spent > steps;

        public void Spend(int count)
        {
            _spent += count;
            if (IsSpent) throw new XPathException("The XPath has used up its steps.");
        }
    }

    private sealed class CountingNavigator(XPathNavigator inner, Budget budget) : XPathNavigator
    {
        public override string BaseURI => inner.BaseURI;

        public override bool IsEmptyElement => inner.IsEmptyElement;

        public override string LocalName => inner.LocalName;

        public override string Name => inner.Name;

        public override string NamespaceURI => inner.NamespaceURI;

        public override XmlNameTable NameTable => inner.NameTable;

        public override XPathNodeType NodeType => inner.NodeType;

        public override string Prefix => inner.Prefix;

        /// <summary>The text of an element is gathered from all that it contains.</summary>
        public override string Value
        {
            get
            {
                budget.Spend(inner.UnderlyingObject is XContainer container ? container.DescendantNodes().Count() : 1);
                return inner.Value;
            }
        }

        private XPathNavigator Inner => inner;

        public override XPathNavigator Clone() => new CountingNavigator(inner.Clone(), budget);

        public override bool IsSamePosition(XPathNavigator other) =>
            other is CountingNavigator counting && inner.IsSamePosition(counting.Inner);

        /// <summary>The base class would compare by walking, which would make a plain union look costly.</summary>
        public override XmlNodeOrder ComparePosition(XPathNavigator? nav)
        {
            budget.Spend(1);
            return inner.ComparePosition((nav as CountingNavigator)?.Inner);
        }

        public override bool MoveTo(XPathNavigator other) => other is CountingNavigator counting && Step(inner.MoveTo(counting.Inner));

        public override bool MoveToAttribute(string localName, string namespaceURI) => Step(inner.MoveToAttribute(localName, namespaceURI));

        public override bool MoveToFirstAttribute() => Step(inner.MoveToFirstAttribute());

        public override bool MoveToFirstChild() => Step(inner.MoveToFirstChild());

        public override bool MoveToFirstNamespace(XPathNamespaceScope namespaceScope) => Step(inner.MoveToFirstNamespace(namespaceScope));

        public override bool MoveToId(string id) => false;

        public override bool MoveToNext() => Step(inner.MoveToNext());

        public override bool MoveToNextAttribute() => Step(inner.MoveToNextAttribute());

        public override bool MoveToNextNamespace(XPathNamespaceScope namespaceScope) => Step(inner.MoveToNextNamespace(namespaceScope));

        public override bool MoveToParent() => Step(inner.MoveToParent());

        public override bool MoveToPrevious() => Step(inner.MoveToPrevious());

        private bool Step(bool hasMoved)
        {
            budget.Spend(1);
            return hasMoved;
        }
    }
}
