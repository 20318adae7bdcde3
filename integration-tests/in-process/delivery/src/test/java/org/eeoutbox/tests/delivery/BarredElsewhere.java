package org.eeoutbox.tests.delivery;

/** A subclass that a consumer cannot find at deployment. */
public class BarredElsewhere extends DispatchTest.App.BarredForFraud {}
